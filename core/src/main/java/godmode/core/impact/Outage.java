package godmode.core.impact;

import godmode.core.fact.SourceLocation;
import godmode.core.failure.OutcomeReason;
import godmode.core.failure.Recovery;
import godmode.core.review.Fix;
import java.util.List;

/**
 * A component stops serving under a fault, or it is not known whether it does.
 *
 * @param fix how it would survive the fault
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
