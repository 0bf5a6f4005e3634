package godmode.core.vocabulary;

/** How members are kept on different nodes or zones, from the weakest to the strongest. */
public enum SpreadConstraint {
  /** Constraints put too many members on one. */
  PINNED,
  NONE,
  /** The scheduler tries to spread them, and may fail. */
  PREFERRED,
  /** Evenly over those that exist, however few they are. */
  EXISTING,
  /** Evenly over a fixed number. */
  EVEN,
  /** At most one member on each. */
  ONE_EACH;

  @Override
  public String toString() {
    return EnumSpelling.of(this);
  }
}
