package godmode.core.function;

import godmode.core.dependency.Step;

/**
 * What the outage of one component does to a function.
 *
 * @param certain false if it rests on an edge whose type is unknown
 * @param step the most harmful way to the component
 */
public record ComponentNeed(Effect effect, boolean certain, Extent extent, Step step) {
  /** What becomes of the work, from the best to the worst. */
  public enum Effect {
    /** It is done without this part. */
    DEGRADED,
    LATE,
    /** It waits in no queue, or its consumer gives up the messages on which it fails. */
    LOST,
    STOPS
  }

  /** How many of the function's routes and listeners have that effect. */
  public enum Extent {
    ALL,
    SOME,
    SOME_OR_ALL
  }

  public String component() {
    return step.component();
  }
}
