package godmode.core.analysis.transition;

import godmode.core.analysis.transition.Difference.Degree;
import godmode.core.assembly.evidence.Installation;
import godmode.core.facts.resource.Field;
import godmode.core.facts.resource.FieldRule.Behavior;
import godmode.core.facts.resource.FieldValue;
import godmode.core.facts.resource.Formula;
import godmode.core.facts.resource.Formula.Kind;
import godmode.core.facts.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The resources of one Terraform root or template in two revisions. It tells whether a value
 * changes, by following its references to resources that may be replaced themselves.
 */
final class Dependencies {
  /** Finds the dependencies of the resources of two revisions. */
  static final class Index {
    private final Map<List<?>, List<Resource>> oldByScope;
    private final Map<List<?>, List<Resource>> newByScope;
    private final Map<List<?>, Dependencies> byScopes = new HashMap<>();

    Index(Revision before, Revision after) {
      this.oldByScope = byScope(before);
      this.newByScope = byScope(after);
    }

    private static Map<List<?>, List<Resource>> byScope(Revision revision) {
      Map<List<?>, List<Resource>> byScope = new HashMap<>();
      for (Installation installation : revision.installations()) {
        for (Resource resource : installation.resources()) {
          if (resource.presence() == Resource.Presence.DEPENDENCY) {
            byScope
                .computeIfAbsent(scope(installation, resource), unused -> new ArrayList<>())
                .add(resource);
          }
        }
      }
      return byScope;
    }

    private static List<?> scope(Installation installation, Resource resource) {
      return List.of(installation.source(), resource.id().scope());
    }

    Dependencies of(Installation before, Resource old, Installation after, Resource current) {
      List<?> oldScope = scope(before, old);
      List<?> newScope = scope(after, current);
      return byScopes.computeIfAbsent(
          List.of(oldScope, newScope),
          unused ->
              new Dependencies(
                  oldByScope.getOrDefault(oldScope, List.of()),
                  newByScope.getOrDefault(newScope, List.of())));
    }
  }

  /** Real chains of references are short, and a long one would overflow the stack. */
  private static final int CHAIN_MAX = 20;

  private final Map<String, Resource> oldByName = new HashMap<>();
  private final Map<String, Resource> oldByAddress = new HashMap<>();
  private final Map<String, Resource> newByAddress = new HashMap<>();
  private final Map<String, Difference> replacementsByAddress = new HashMap<>();
  private int chainLength;

  private Dependencies(List<Resource> before, List<Resource> after) {
    before.forEach(it -> oldByName.put(it.id().name(), it));
    before.forEach(it -> oldByAddress.put(it.label(), it));
    after.forEach(it -> newByAddress.put(it.label(), it));
  }

  /** For values that refer to no resource. */
  static Dependencies none() {
    return new Dependencies(List.of(), List.of());
  }

  Difference compare(FieldValue before, FieldValue after) {
    boolean isEqual = before.compared().equals(after.compared());
    if ((before.isKnown() && after.isKnown()) || before.ends().contradict(after.ends())) {
      return isEqual ? Difference.NONE : Difference.CERTAIN;
    }
    Difference renewal = after.formula().map(this::renewal).orElse(Difference.NONE);
    Difference written = isEqual ? Difference.NONE : Difference.POSSIBLE;
    if (after.formula().filter(Dependencies::isTrigger).isPresent()) {
      // Adding or removing a trigger replaces nothing.
      return renewal;
    } else if (before.formula().isPresent() && after.formula().isPresent()) {
      written =
          new FormulaComparison(this::compareReferences)
              .of(before.formula().get(), after.formula().get());
    }
    return Difference.greatest(Stream.of(renewal, written));
  }

  private static boolean isTrigger(Formula formula) {
    return formula.parts().stream().anyMatch(it -> it.kind() == Kind.TRIGGER);
  }

  /**
   * Whether the value needs an attribute of a resource that is yet to be created. The plan cannot
   * know that attribute, and so takes the value for changed even if it turns out the same.
   */
  private Difference renewal(Formula formula) {
    Resource target = newByAddress.get(formula.name());
    if (formula.kind() == Kind.TRIGGER) {
      return target == null ? Difference.NONE : update(target, formula);
    } else if (formula.kind() == Kind.REFERENCE) {
      Difference creation = target == null ? Difference.NONE : creation(target);
      return formula.attribute().isEmpty() ? creation.doubted() : creation;
    }
    Difference ofParts = Difference.greatest(formula.parts().stream().map(this::renewal));
    return formula.kind() == Kind.CHOICE ? ofParts.doubted() : ofParts;
  }

  private Difference creation(Resource target) {
    if (predecessor(target).isPresent()) {
      return replacement(target);
    }
    // The old revision may have it inside a module that was not read, or know the keys of its
    // instances.
    boolean mayExist =
        target.isPrefilled()
            || oldByAddress.keySet().stream()
                .anyMatch(
                    it ->
                        target.label().startsWith(it + ".") || it.startsWith(target.label() + "["));
    return mayExist
        ? Difference.because(Degree.POSSIBLE, target.label() + " may be new", target.at())
        : Difference.because(Degree.CERTAIN, target.label() + " is new", target.at());
  }

  private Optional<Resource> predecessor(Resource current) {
    return InstallationMatching.ids(current)
        .flatMap(id -> Stream.ofNullable(oldByName.get(id.name())))
        .findFirst();
  }

  private Difference replacement(Resource target) {
    Difference replacement = replacementsByAddress.get(target.label());
    if (replacement == null) {
      // This placeholder ends a cycle of references.
      replacementsByAddress.put(target.label(), Difference.NONE);
      chainLength++;
      replacement =
          chainLength > CHAIN_MAX
              ? Difference.NONE
              : Difference.greatest(changes(target).stream().map(it -> replacementBy(it, target)));
      chainLength--;
      replacementsByAddress.put(target.label(), replacement);
    }
    return replacement;
  }

  /** A resource has fields only in a revision in which something with data depends on it. */
  private List<FieldChange> changes(Resource target) {
    return predecessor(target)
        .filter(old -> !old.fields().isEmpty() && !target.fields().isEmpty())
        .map(old -> FieldChange.between(old.fields(), target.fields(), target.at(), this))
        .orElse(List.of());
  }

  private static Difference replacementBy(FieldChange change, Resource target) {
    Behavior behavior = change.rule().behavior();
    if (behavior != Behavior.REPLACE && behavior != Behavior.MAY_REPLACE) {
      return Difference.NONE;
    }
    boolean isCertain = behavior == Behavior.REPLACE && change.isEstablished();
    return Difference.because(
        isCertain ? Degree.CERTAIN : Degree.POSSIBLE,
        change.leadingTo((isCertain ? "replaces " : "may replace ") + target.label()),
        change.origin());
  }

  /** Whether a resource or one of its arguments is updated. Its creation does not count. */
  private Difference update(Resource target, Formula trigger) {
    List<Field> oldFields = predecessor(target).map(it -> watched(it, trigger)).orElse(List.of());
    if (oldFields.isEmpty()) {
      return replacement(target);
    }
    Stream<Difference> updates =
        FieldChange.between(oldFields, watched(target, trigger), target.at(), this).stream()
            .map(
                it ->
                    Difference.because(
                        it.difference().degree(),
                        target.label() + (it.difference().isCertain() ? " changes" : " may change"),
                        it.origin()));
    return Difference.greatest(
        trigger.attribute().isEmpty()
            ? Stream.concat(Stream.of(replacement(target)), updates)
            : updates);
  }

  private static List<Field> watched(Resource resource, Formula trigger) {
    String name = Formula.WATCHED + trigger.attribute();
    return resource.fields().stream()
        .filter(
            it ->
                trigger.attribute().isEmpty() ? it.name().startsWith(name) : it.name().equals(name))
        .toList();
  }

  private Difference compareReferences(Formula before, Formula after) {
    Resource old = oldByAddress.get(before.name());
    Resource target = newByAddress.get(after.name());
    if (old == null || target == null) {
      return before.equals(after) ? Difference.NONE : Difference.POSSIBLE;
    } else if (predecessor(target).filter(it -> it.id().equals(old.id())).isPresent()) {
      return before.attribute().equals(after.attribute()) ? Difference.NONE : Difference.POSSIBLE;
    }
    boolean areDistinct =
        before.attribute().equals(Formula.ID)
            && after.attribute().equals(Formula.ID)
            && !old.isPrefilled()
            && !target.isPrefilled()
            && predecessor(target).isPresent();
    return areDistinct ? Difference.CERTAIN : Difference.POSSIBLE;
  }
}
