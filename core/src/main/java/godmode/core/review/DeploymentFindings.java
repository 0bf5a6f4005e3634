package godmode.core.review;

import godmode.core.design.RuleSubject;
import godmode.core.evidence.Environment;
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
  private record Key(String rule, String component, String subject, String what) {}

  private final Environment environment;
  private final Map<Key, RuleOutcome.Violated> ownViolations = new HashMap<>();

  /** The supporting facts that only other deployments have. */
  private final Set<SupportingFact> foreignGrounds = new HashSet<>();

  DeploymentFindings(Review review, Environment environment) {
    this.environment = environment;
    List<SupportingFact> ownGrounds = new ArrayList<>();
    for (RuleResult result : review.ruleResults()) {
      if (!(result.outcome() instanceof RuleOutcome.Violated violated)) {
        continue;
      }
      if (result.environment().equals(environment)) {
        RuleSubject subject = result.subject();
        ownViolations.putIfAbsent(
            new Key(result.rule(), subject.component(), subject.id(), violated.what()), violated);
        ownGrounds.addAll(violated.grounds());
      } else {
        foreignGrounds.addAll(violated.grounds());
      }
    }
    ownGrounds.forEach(foreignGrounds::remove);
  }

  /** The finding as this deployment has it; empty if only others have it. */
  Optional<Finding> of(Finding finding) {
    if (finding.environments().stream().noneMatch(it -> it.selects(environment))) {
      return Optional.empty();
    }
    RuleOutcome.Violated violated =
        ownViolations.get(
            new Key(finding.rule(), finding.component(), finding.subject(), finding.what()));
    // A finding of a single environment was not merged, so there is nothing to undo.
    if (violated == null || finding.environments().size() == 1) {
      return Optional.of(finding);
    }
    return Optional.of(
        new Finding(
            finding.rule(),
            finding.item(),
            finding.severity(),
            finding.confidence(),
            finding.component(),
            finding.subject(),
            finding.what(),
            finding.because(),
            violated.remedy(),
            List.of(environment),
            finding.supportingFacts().stream().filter(it -> !foreignGrounds.contains(it)).toList(),
            finding.fingerprint(),
            finding.counterexample(),
            finding.path()));
  }
}
