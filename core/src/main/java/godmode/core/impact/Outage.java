package godmode.core.impact;

import godmode.core.fact.SourceLocation;
import godmode.core.failure.OutcomeReason;
import godmode.core.failure.Recovery;
import godmode.core.review.Fix;
import java.util.List;

/**
 * A component stops serving under a fault, or it is not known whether it does.
 *
 * @param recovery how the component comes back, and how long that takes
 * @param reason why the fault stops it
 * @param fix how it would survive the fault
 * @param evidence the places in the files that show the reason
 */
public record Outage(
    Likelihood likelihood,
    Recovery recovery,
    OutcomeReason reason,
    Fix fix,
    List<SourceLocation> evidence) {
  public Outage {
    evidence = List.copyOf(evidence);
  }

  /** The whole reason as one sentence, without a full stop. */
  public String because() {
    return reason.text();
  }

  /** How sure the outage is, if the fault hits the worst member, node or zone. */
  public enum Likelihood {
    /** A fact is missing. */
    UNKNOWN,
    /** The files allow it, but the scheduler usually avoids it. */
    POSSIBLE,
    CERTAIN
  }
}
