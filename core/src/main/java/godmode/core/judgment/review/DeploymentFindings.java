package godmode.core.judgment.review;

import godmode.core.assembly.evidence.Environment;
import godmode.core.facts.fact.RuleSubject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Undoes the merging of findings for one deployment. A finding that several deployments share has
 * the locations of all of them and the fix of the first. This class restores the locations and the
 * fix of one deployment.
 */
final class DeploymentFindings {

  /**
   * Identifies a violation.
   *
   * @param rule the name of the rule
   * @param component the id of the component that it belongs to
   * @param subject the id of the lock, topic or component that it is about
   * @param what its message
   */
  private record Key(String rule, String component, String subject, String what) {}

  /** The environment that identifies this deployment. */
  private final Environment environment;

  private final Map<Key, RuleOutcome.Violated> ownViolations = new HashMap<>();

  /** The supporting facts that only other deployments have. */
  private final Set<SupportingFact> foreignFacts = new HashSet<>();

  DeploymentFindings(Review review, Environment environment) {
    this.environment = environment;
    List<SupportingFact> ownFacts = new ArrayList<>();
    for (RuleResult result : review.ruleResults()) {
      if (!(result.outcome() instanceof RuleOutcome.Violated violated)) {
        continue;
      }
      if (result.environment().equals(environment)) {
        RuleSubject subject = result.subject();
        ownViolations.putIfAbsent(
            new Key(result.rule(), subject.component(), subject.id(), violated.what()), violated);
        ownFacts.addAll(violated.grounds());
      } else {
        foreignFacts.addAll(violated.grounds());
      }
    }
    ownFacts.forEach(foreignFacts::remove);
  }

  /** The finding as this deployment has it; empty if only others have it. */
  Optional<Finding> of(Finding finding) {
    // An environment selects itself and its deployments, as "default" does "default/compose".
    if (finding.environments().stream().noneMatch(it -> it.selects(environment))) {
      return Optional.empty();
    }
    RuleOutcome.Violated violated =
        ownViolations.get(
            new Key(finding.rule(), finding.component(), finding.subject(), finding.what()));
    // Without a violation of its own, this deployment has no fix to restore. A finding of a single
    // environment was not merged, so there is nothing to undo.
    if (violated == null || finding.environments().size() == 1) {
      return Optional.of(finding);
    }
    return Optional.of(
        finding.within(
            environment,
            violated.remedy(),
            finding.supportingFacts().stream().filter(it -> !foreignFacts.contains(it)).toList()));
  }
}
