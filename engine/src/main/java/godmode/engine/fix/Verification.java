package godmode.engine.fix;

import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.evidence.Environment;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Change;
import godmode.core.failure.ChangeDirection;
import godmode.core.failure.FailureModel;
import godmode.core.review.Finding;
import godmode.core.review.Review;
import godmode.core.review.UndecidedRuleResult;
import godmode.formats.edit.Literals;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the reviews before and after an edit. A problem is a clause that says what is wrong. */
final class Verification {
  private final Review before;
  private final Review after;
  private final List<Change> changes;

  /** Findings that are new, more severe, or in more environments. */
  private final List<Finding> added;

  Verification(Review before, Review after) {
    this.before = before;
    this.after = after;
    this.changes = FailureModel.compare(before.designs(), after.designs());
    this.added =
        after.findings().stream()
            .filter(now -> !now.environments().stream().allMatch(it -> wasFound(before, now, it)))
            .toList();
  }

  List<Finding> added() {
    return added;
  }

  /** The components that the fix of a finding may change. */
  static Set<String> scope(Finding finding, Review review) {
    Set<String> components = new HashSet<>(List.of(finding.component()));
    finding.remedy().changes().stream()
        .flatMap(change -> Target.of(change, finding, review).owners().stream())
        .flatMap(Verification::components)
        .forEach(components::add);
    finding.remedy().changes().stream()
        .filter(change -> change.attribute().equals(Attributes.SENTINELS))
        .flatMap(change -> definedAt(change.places(), finding, review))
        .forEach(components::add);
    return components;
  }

  /** Sentinels are a component of their own, but their number is a fact of the server. */
  private static Stream<String> definedAt(
      List<SourceLocation> places, Finding finding, Review review) {
    return Target.subjects(finding, review)
        .filter(
            it ->
                Stream.of(Attributes.MEMBERS, Attributes.ORCHESTRATOR)
                    .flatMap(attribute -> Target.sites(it.fact(attribute)))
                    .anyMatch(site -> places.contains(site.at())))
        .map(RuleSubject::component);
  }

  private static Stream<String> components(RuleSubject subject) {
    return subject instanceof DependencyLink link
        ? Stream.of(link.source(), link.target())
        : Stream.of(subject.component());
  }

  /** Whether two findings of different reviews are about the same thing. */
  static boolean isSame(Finding first, Finding second) {
    return first.rule().equals(second.rule())
        && first.component().equals(second.component())
        && first.subject().equals(second.subject());
  }

  /** What went wrong beyond the components that may change. */
  Optional<String> problemOutside(Set<String> scope) {
    if (after.isDefective()
        || after.topology().unread().size() > before.topology().unread().size()) {
      return Optional.of("the edited files could not be read");
    }
    Map<String, Map<String, String>> old = values(before, scope);
    Map<String, Map<String, String>> now = values(after, scope);
    return Stream.concat(old.keySet().stream(), now.keySet().stream())
        .filter(it -> !old.getOrDefault(it, Map.of()).equals(now.get(it)))
        .sorted()
        .findFirst()
        .map(it -> "the value is shared with " + it + ", which would change, too")
        .or(
            () ->
                added.stream()
                    .filter(it -> !scope.contains(it.component()))
                    .findFirst()
                    .map(Verification::causes));
  }

  /** The values of all facts outside a scope, by subject. */
  private static Map<String, Map<String, String>> values(Review review, Set<String> scope) {
    Map<String, Map<String, String>> values = new HashMap<>();
    for (Design design : review.designs()) {
      for (RuleSubject subject : design.subjects()) {
        if (!subject.component().isEmpty() && components(subject).noneMatch(scope::contains)) {
          Map<String, String> own =
              values.computeIfAbsent(subject.component(), it -> new TreeMap<>());
          for (Fact<?> fact : subject.facts().all()) {
            String key = design.environment() + " " + subject.id() + " " + fact.attribute();
            own.put(
                key,
                Target.sides(fact).stream().map(it -> it.known().toString()).toList().toString());
          }
        }
      }
    }
    return values;
  }

  /** What is wrong with the fix of one finding. */
  Optional<String> problem(Finding finding, Set<String> scope) {
    if (after.findings().stream().anyMatch(it -> isSame(it, finding))) {
      return Optional.of("the finding remains after the edit");
    }
    if (!scope.stream().allMatch(it -> exists(before, it) == exists(after, it))
        || (isUndecided(after, finding) && !isUndecided(before, finding))
        || !hasValues(finding)) {
      return Optional.of("the edited files do not show the new value");
    }
    List<Change> effects = effects(scope);
    // A volume trades nothing, unless a store that this one depends on still lacks its own.
    boolean mounts =
        finding.remedy().changes().stream()
            .anyMatch(it -> it.attribute().equals(Attributes.PERSISTENT));
    boolean gains =
        !mounts && effects.stream().anyMatch(it -> it.direction() == ChangeDirection.BETTER);
    return added.stream()
        .filter(it -> scope.contains(it.component()))
        .findFirst()
        .map(Verification::causes)
        .or(
            () ->
                effects.stream()
                    .filter(it -> it.isFinding() && (it.losesData() || !gains))
                    .findFirst()
                    .map(it -> "it would be worse: " + it.message()));
  }

  private static boolean exists(Review review, String component) {
    return review.topology().component(component).isPresent();
  }

  private static boolean isUndecided(Review review, Finding finding) {
    for (UndecidedRuleResult row : review.undecided()) {
      if (row.rule().equals(finding.rule()) && row.subject().equals(finding.subject())) {
        return true;
      }
    }
    return false;
  }

  /** A setting that is written twice can keep its old value although the finding is gone. */
  private boolean hasValues(Finding finding) {
    for (var change : finding.remedy().changes()) {
      List<String> owners =
          Target.of(change, finding, before).owners().stream().map(RuleSubject::id).toList();
      boolean comparable =
          change.attribute().isSetting() || change.attribute().type() == Integer.class;
      if (comparable
          && Target.subjects(finding, after)
              .filter(it -> owners.contains(it.id()))
              .flatMap(it -> Target.sites(it.fact(change.attribute())))
              .anyMatch(it -> !Literals.same(it.value(), change.value()))) {
        return false;
      }
    }
    return true;
  }

  private static String causes(Finding finding) {
    return "it would cause " + finding.rule() + " on " + finding.subject();
  }

  private static boolean wasFound(Review before, Finding now, Environment environment) {
    return before.findings().stream()
        .anyMatch(
            old ->
                isSame(old, now)
                    && old.environments().contains(environment)
                    && old.severity().atLeast(now.severity()));
  }

  /** What changes for these components, including trades, which are neutral. */
  List<Change> effects(Set<String> scope) {
    return changes.stream().filter(it -> scope.contains(it.component())).toList();
  }

  /** The findings of these components that are gone. */
  List<Finding> resolved(Set<String> scope) {
    return before.findings().stream()
        .filter(old -> scope.contains(old.component()))
        .filter(old -> after.findings().stream().noneMatch(now -> isSame(old, now)))
        .toList();
  }
}
