package godmode.rules.locking;

import static godmode.core.review.RuleOutcome.holds;
import static godmode.core.review.RuleOutcome.violated;

import godmode.core.catalog.FencingTokenUsability;
import godmode.core.catalog.Technology;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.fact.PlaceholderAnswers;
import godmode.core.review.ConsultedFacts;
import godmode.core.review.Fix;
import godmode.core.review.RuleOutcome;
import godmode.core.review.Severity;
import java.util.Optional;

/** Whether a store can reject a former holder of a lock or leadership whose lease has expired. */
final class FencingAnalysis {
  private FencingAnalysis() {}

  /**
   * Judges a guard that protects correctness.
   *
   * @param role {@code lock} or {@code leader election}
   */
  static RuleOutcome judge(
      MutualExclusionGuard guard, String role, Severity severity, ConsultedFacts facts) {
    Fact<String> token = guard.fact(Attributes.FENCING_TOKEN);
    Fact<String> checkedBy = guard.fact(Attributes.FENCING_CHECKED_BY);
    if (facts.optional(token).filter(PlaceholderAnswers::isPlaceholder).isPresent()) {
      return unfenced(guard, role, severity, "no fencing token", token);
    }
    if (facts.optional(checkedBy).filter(PlaceholderAnswers::isPlaceholder).isPresent()) {
      return unfenced(guard, role, severity, "no store checks its fencing token", checkedBy);
    }
    Optional<Technology> tokenless = guard.technology().filter(FencingAnalysis::hasNoTokens);
    if (token.isAbsent() && tokenless.isPresent()) {
      String cause = tokenless.get().id() + " provides no fencing tokens";
      return unfenced(guard, role, severity, cause, guard.fact(Attributes.MECHANISM));
    }
    facts.requireAll(token, checkedBy);
    return holds(
        "%s rejects writes with an outdated %s of %s",
        facts.require(checkedBy), facts.require(token), guard.id());
  }

  private static boolean hasNoTokens(Technology mechanism) {
    return mechanism
        .fencing()
        .filter(known -> !known.hasToken() || known.usableByResource() == FencingTokenUsability.NO)
        .isPresent();
  }

  private static RuleOutcome unfenced(
      MutualExclusionGuard guard, String role, Severity severity, String cause, Fact<?> ground) {
    return violated(severity, "the %s %s cannot stop a stale holder: %s", role, guard.id(), cause)
        .because(
            "A holder can be paused, for example by garbage collection, until its lease has"
                + " expired. It then overwrites data of its successor, because the store cannot"
                + " tell which of the two is stale.")
        .fix(
            Fix.needsDecision(
                    "Let each holder of "
                        + guard.id()
                        + " store a fencing token with the data before it reads, and make every"
                        + " write conditional on it: UPDATE ... WHERE id = ? AND fence = ?. The"
                        + " stored token must only grow.")
                .or("Or make every write conditional on a version column.")
                .or("Or declare 'purpose: efficiency' if two holders only waste work."),
            ground);
  }
}
