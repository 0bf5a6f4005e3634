package godmode.core.vocabulary;

/** What a member needs to pass its readiness probe. */
public enum ReadinessDependency {
  ITSELF,
  MAJORITY,
  PEERS;

  @Override
  public String toString() {
    return EnumSpelling.of(this);
  }
}
