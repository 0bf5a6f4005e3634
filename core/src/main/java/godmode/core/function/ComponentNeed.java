package godmode.core.function;

import godmode.core.dependency.Step;

/**
 * What the outage of one component does to a function.
 *
 * @param certain false if it rests on an edge whose type is unknown
 * @param isPartial whether some routes or listeners of the function are better off
 * @param step the most harmful way to the component
 */
public record ComponentNeed(Effect effect, boolean certain, boolean isPartial, Step step) {
  /** What becomes of the work, from the best to the worst. */
  public enum Effect {
    /** It is done without this part. */
    DEGRADED,
    LATE,
    /** It waits in no queue, or its consumer gives up the messages on which it fails. */
    LOST,
    STOPS
  }

  /** Whether it is certain that some, but not all, of its routes stop. */
  public boolean stopsInPart() {
    return effect == Effect.STOPS && certain && isPartial;
  }

  public String component() {
    return step.component();
  }
}
