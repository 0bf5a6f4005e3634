package godmode.core.promise;

import godmode.core.fact.SourceLocation;
import godmode.core.requirement.Requirement;
import godmode.core.review.Fix;
import java.util.List;
import java.util.Optional;

/**
 * What a function provides for one part of its promise.
 *
 * @param have one sentence
 * @param evidence the most telling place first
 */
record Provision(
    Requirement.Status status, String have, Optional<Fix> change, List<SourceLocation> evidence) {
  /** One that needs no change. */
  static Provision of(Requirement.Status status, String have) {
    return new Provision(status, have, Optional.empty(), List.of());
  }

  /** A gap that is not certain is only a risk. */
  static Provision gap(boolean isCertain, String have, Fix change, List<SourceLocation> evidence) {
    return new Provision(
        isCertain ? Requirement.Status.BROKEN : Requirement.Status.AT_RISK,
        have,
        Optional.of(change),
        evidence);
  }

  static Provision unknown(String have, String hint) {
    return new Provision(
        Requirement.Status.UNKNOWN, have, Optional.of(Fix.needsDecision(hint)), List.of());
  }

  Provision at(List<SourceLocation> places) {
    return new Provision(status, have, change, places);
  }
}
