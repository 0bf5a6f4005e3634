package godmode.engine.safeguard;

/**
 * How strong a safeguard is, such as anti-affinity or a disruption budget.
 *
 * @param rank higher is safer; one of the constants, or a number that the file gives
 * @param setting the setting that decides the rank; its path starts at the key of the safeguard
 */
record Level(int rank, Setting setting) {
  /** Neither a protection nor the lack of one, such as a budget that blocks every drain. */
  static final int UNCLEAR = Integer.MIN_VALUE;

  static final int OFF = 0;

  /** A template leaves it to the values, or values tune it and leave the switch to the chart. */
  static final int OFFERED = 1;

  /** The safeguard is in effect, or for scheduling, preferred. */
  static final int ON = 2;

  /** The scheduler must satisfy the constraint. */
  static final int REQUIRED = 3;
}
