package godmode.core.function;

import godmode.core.delivery.Deliveries;
import godmode.core.delivery.Delivery;
import godmode.core.delivery.Hazard;
import godmode.core.dependency.ChannelEnd;
import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Reach;
import godmode.core.dependency.Step;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Attributes;
import godmode.core.failure.FailureModel;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.failure.Loss;
import godmode.core.failure.OrdinaryLosses;
import godmode.core.failure.StoreAnalysis;
import godmode.core.failure.Writes;
import godmode.core.impact.ImpactAnalysis;
import godmode.core.vocabulary.EdgeType;
import godmode.core.vocabulary.FailureDomain;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the behavior of the functions of one deployment. */
final class BehaviorAnalysis {
  /** The consumer has given the message up when its work fails. */
  private static final Set<Hazard> GIVING_UP =
      EnumSet.of(
          Hazard.DROPPED_AFTER_FAILURE, Hazard.SKIPPED_AFTER_FAILURE, Hazard.ATTEMPTS_EXHAUSTED);

  private final Design design;
  private final Reach reach;
  private final ImpactAnalysis impact;
  private final List<Delivery> deliveries;

  BehaviorAnalysis(Design design) {
    this.design = design;
    this.reach = new Reach(design);
    this.impact = design.derived(ImpactAnalysis.class, ImpactAnalysis::new);
    this.deliveries = Deliveries.of(design);
  }

  FunctionBehavior of(UserFunction function) {
    List<Step> steps = reach.steps(function.members());
    List<ComponentNeed> needs = needs(function);
    List<Delivery> carrying = deliveries.stream().filter(it -> carries(it, steps)).toList();
    List<StoreAnalysis> stores =
        needs.stream()
            .filter(it -> !function.isReadOnly() && it.effect() != ComponentNeed.Effect.DEGRADED)
            .filter(it -> it.step().previous() == null || it.step().previous().certain())
            .flatMap(it -> design.cluster(it.component()).stream())
            .filter(
                it -> it.type() != ComponentType.CACHE && design.internalStoreReason(it).isEmpty())
            .map(it -> FailureModel.of(design, it))
            .filter(it -> !it.isCache())
            .toList();
    boolean isDurable =
        !(stores.isEmpty() && carrying.isEmpty())
            && stores.stream().allMatch(it -> keepsItsData(it) && isUseKnown(it, carrying))
            && carrying.stream().allMatch(it -> it.whole().unknowns().isEmpty());
    return new FunctionBehavior(
        function,
        needs,
        tradeOff(function, needs),
        impact.under(failure(), function.name(), steps),
        impact.faults().stream()
            .collect(Collectors.toMap(it -> it, it -> impact.under(it, function.name(), steps))),
        carrying,
        stores.stream().flatMap(it -> loss(it).stream()).toList(),
        isDurable);
  }

  /** The unit whose failure the design record asks about. */
  private Fault failure() {
    return switch (design.fact(Attributes.SURVIVES_DOMAIN).value().orElse(FailureDomain.MEMBER)) {
      case MEMBER -> Fault.MEMBER;
      case NODE -> Fault.NODE;
      default -> Fault.ZONE;
    };
  }

  private List<ComponentNeed> needs(UserFunction function) {
    List<Map<String, Step>> byMember =
        function.members().stream().map(it -> reach.from(List.of(it))).toList();
    return reach.from(function.members()).values().stream()
        .map(
            step -> {
              if (isDatabaseOfWholeService(step)) {
                return new ComponentNeed(
                    effect(step), true, ComponentNeed.Extent.SOME_OR_ALL, step);
              }
              boolean isPartial =
                  byMember.stream()
                      .map(own -> own.get(step.component()))
                      .anyMatch(own -> own == null || own.type() != step.type());
              return new ComponentNeed(
                  effect(step),
                  step.certain(),
                  isPartial ? ComponentNeed.Extent.SOME : ComponentNeed.Extent.ALL,
                  step);
            })
        .toList();
  }

  /**
   * It is unknown which routes of a service use its database, but some do. So a function that is
   * all the work of that service needs it.
   */
  private boolean isDatabaseOfWholeService(Step step) {
    Step caller = step.previous();
    return !step.certain()
        && caller != null
        && caller.certain()
        && caller.route().isEmpty()
        && caller.because().isEmpty()
        && design
            .cluster(step.component())
            .filter(it -> it.type() == ComponentType.DATABASE)
            .isPresent();
  }

  private ComponentNeed.Effect effect(Step step) {
    if (step.type() != EdgeType.WAITS
        && receivedAt(step).anyMatch(it -> it.path().dropsWithoutConsumer())) {
      return ComponentNeed.Effect.LOST;
    }
    return switch (step.type()) {
      case OPTIONAL -> ComponentNeed.Effect.DEGRADED;
      case QUEUED -> isGivenUp(step) ? ComponentNeed.Effect.LOST : ComponentNeed.Effect.LATE;
      default -> ComponentNeed.Effect.STOPS;
    };
  }

  /** Whether the step lies behind a consumer that gives up the messages on which it fails. */
  private boolean isGivenUp(Step step) {
    for (Step before = step.previous(); before != null; before = before.previous()) {
      List<Delivery> received = receivedAt(before).toList();
      if (!received.isEmpty()) {
        return received.stream()
            .filter(it -> it.path().broker().filter(b -> b.id().equals(step.component())).isEmpty())
            .anyMatch(it -> GIVING_UP.stream().anyMatch(it.whole()::has));
      }
    }
    return false;
  }

  private Stream<Delivery> receivedAt(Step step) {
    return deliveries.stream()
        .filter(it -> it.path().receiver().filter(end -> isAt(end, step)).isPresent());
  }

  private static boolean carries(Delivery delivery, List<Step> steps) {
    return delivery.path().ends().stream()
        .anyMatch(end -> steps.stream().anyMatch(step -> step.certain() && isAt(end, step)));
  }

  /** Where the route is unknown, a step stands for all the work of its component. */
  private static boolean isAt(ChannelEnd end, Step step) {
    return !step.isPassed()
        && end.handler().owner().equals(step.component())
        && (step.route().isEmpty()
            ? end.send().isPresent() || step.type() == EdgeType.QUEUED
            : end.handler().trigger().function().equals(step.route()));
  }

  private static Optional<FunctionBehavior.StoreLoss> loss(StoreAnalysis store) {
    return OrdinaryLosses.ofAllData(store)
        .or(() -> OrdinaryLosses.inFailover(store))
        .map(it -> new FunctionBehavior.StoreLoss(store.component(), it));
  }

  /** Whether a broker loses messages also depends on the code of its clients. */
  private static boolean isUseKnown(StoreAnalysis store, List<Delivery> deliveries) {
    return DependencyGraph.typeOf(store.subject()) != ComponentType.BROKER
        || deliveries.stream()
            .flatMap(it -> it.path().broker().stream())
            .anyMatch(it -> it.id().equals(store.component()));
  }

  private static boolean keepsItsData(StoreAnalysis store) {
    return Stream.of(Fault.MEMBER, Fault.RESTART)
        .flatMap(fault -> store.outcome(fault).stream())
        .allMatch(it -> it.loss() == Loss.NONE);
  }

  private TradeOff tradeOff(UserFunction function, List<ComponentNeed> needs) {
    Set<String> own =
        function.starts().stream()
            .flatMap(it -> Stream.concat(it.through().stream(), Stream.of(it.handler())))
            .collect(Collectors.toSet());
    Map<Boolean, List<ComponentNeed>> byWaiting =
        needs.stream()
            .filter(it -> !own.contains(it.component()) && !isTelemetry(it.component()))
            .collect(Collectors.partitioningBy(it -> it.effect() == ComponentNeed.Effect.STOPS));
    List<ComponentNeed> awaited = byWaiting.getOrDefault(true, List.of());
    return new TradeOff(
        awaited,
        byWaiting.getOrDefault(false, List.of()),
        storesWhere(awaited, Fault.PARTITION, it -> it.writes() == Writes.SPLIT),
        storesWhere(
            awaited,
            Fault.MEMBER,
            it -> it.writes() == Writes.CONTINUE && it.loss() == Loss.RECENT));
  }

  private boolean isTelemetry(String component) {
    return design.service(component).filter(it -> it.type().observes()).isPresent();
  }

  private List<String> storesWhere(
      List<ComponentNeed> needs, Fault fault, Predicate<FailureOutcome> holds) {
    return needs.stream()
        .flatMap(it -> design.cluster(it.component()).stream())
        .map(it -> FailureModel.of(design, it))
        .filter(it -> !it.isCache() && it.outcome(fault).filter(holds).isPresent())
        .map(StoreAnalysis::component)
        .toList();
  }
}
