package godmode.core.vocabulary;

/** How code releases a lock. */
public enum LockRelease {
  BY_OWNER,
  BY_ANYBODY,
  BEFORE_COMMIT,
  AFTER_COMMIT;

  @Override
  public String toString() {
    return EnumSpelling.of(this).replace('-', ' ');
  }
}
