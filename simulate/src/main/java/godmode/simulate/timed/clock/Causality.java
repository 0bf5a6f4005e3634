package godmode.simulate.timed.clock;

/** The causal order of two events. */
public enum Causality {
  EQUAL,
  BEFORE,
  AFTER,
  CONCURRENT;

  /**
   * Returns the order of two histories, given whether the first includes the second and the
   * reverse.
   */
  static Causality of(boolean includesOther, boolean isIncludedInOther) {
    if (includesOther) {
      return isIncludedInOther ? EQUAL : AFTER;
    }
    return isIncludedInOther ? BEFORE : CONCURRENT;
  }
}
