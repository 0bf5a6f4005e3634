package godmode.rules.hazards;

import godmode.core.catalog.HazardCondition;
import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.design.Service;
import godmode.core.fact.Attribute;
import godmode.core.fact.Fact;
import godmode.core.review.SupportingFact;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates conditions that depend on other components. */
record NeighborConditions(
    Technology technology, RuleSubject workload, Design design, EvaluationEvidence evidence) {
  /** Whether another component has the same value. */
  boolean isShared(HazardCondition condition, SettingValues values) {
    Attribute<String> attribute = Attribute.setting(technology.id(), condition.subject());
    for (SettingValues.Value value : values.known()) {
      Optional<? extends RuleSubject> other =
          Stream.concat(design.clusters().stream(), design.services().stream())
              .filter(one -> !one.id().equals(workload.id()))
              .filter(one -> one.fact(attribute).value().filter(value.text()::equals).isPresent())
              .findFirst();
      if (other.isPresent()) {
        evidence.show("other", other.get().id());
        evidence.add(value);
        return true;
      }
    }
    return false;
  }

  /** Whether a client uses it in that way. If it is the only such store, all use it. */
  boolean isUsedAs(HazardCondition condition) {
    Attribute<String> attribute = Attribute.setting("uses-" + technology.id(), "as");
    if (!(workload instanceof Cluster store)) {
      return false;
    }
    boolean only =
        design.clusters().stream()
                .filter(one -> one.technology().equals(store.technology()))
                .count()
            == 1;
    Stream<Fact<String>> uses =
        Stream.concat(
            Stream.of(workload.fact(attribute)),
            design.services().stream()
                .filter(
                    user ->
                        hasNoOther(user, store)
                            && (only
                                || design.linksTo(workload.id()).stream()
                                    .anyMatch(link -> link.source().equals(user.id()))))
                .map(user -> user.fact(attribute)));
    Optional<Fact<String>> found =
        uses.filter(use -> use.value().filter(condition.operands()::contains).isPresent())
            .findFirst();
    found.ifPresent(use -> evidence.add(SupportingFact.of(use)));
    return found.isPresent();
  }

  /** With a second such store, or a broker, the queue of an application may be in either. */
  private boolean hasNoOther(Service user, Cluster store) {
    return design.linksFrom(user.id()).stream()
        .flatMap(link -> design.cluster(link.target()).stream())
        .filter(other -> !other.id().equals(store.id()))
        .noneMatch(other -> other.runs(technology.id()) || other.runs("rabbitmq"));
  }
}
