package godmode.core.function;

import godmode.core.delivery.Delivery;
import godmode.core.delivery.DeliveryCause;
import godmode.core.delivery.Guarantee;
import godmode.core.design.DeclaredNeeds;
import godmode.core.design.Design;
import godmode.core.design.FunctionPromise;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.failure.Loss;
import godmode.core.impact.Impact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a function does today when something fails. A function is something that users do, such as
 * "place an order".
 *
 * @param needs what the outage of each component does to it, the nearest component first
 * @param unclear the ids of the components to which only a chain of uncertain edges leads
 * @param tradeOff its choice between consistency and availability or latency (CAP and PACELC)
 * @param onFailure the worst that the failure of one instance does, or of the larger unit that the
 *     design record names
 * @param faults the effect of each fault that can hit the deployment as a whole
 * @param deliveries the message paths that carry its work
 * @param storeLosses the ordinary faults that lose data of the stores that it needs, unless the
 *     design record rules that out
 * @param weakStores the other ways in which its stores can lose its work, the certain ones first
 * @param isDurable whether evidence shows, for all its stores and paths, that they lose nothing
 * @param isTraced whether its code was read; if not, it may need more than its settings show
 */
public record FunctionBehavior(
    UserFunction function,
    List<ComponentNeed> needs,
    Set<String> unclear,
    TradeOff tradeOff,
    Impact onFailure,
    Map<Fault, Impact> faults,
    List<Delivery> deliveries,
    List<StoreLoss> storeLosses,
    List<WeakStore> weakStores,
    boolean isDurable,
    boolean isTraced) {
  public FunctionBehavior {
    needs = List.copyOf(needs);
    unclear = Set.copyOf(unclear);
    faults = Map.copyOf(faults);
    deliveries = List.copyOf(deliveries);
    storeLosses = List.copyOf(storeLosses);
    weakStores = List.copyOf(weakStores);
  }

  /** A fault that loses some or all data of a store. */
  public record StoreLoss(String store, FailureOutcome outcome) {

    /** The prefix of the id of the risk that all data is lost. */
    public static final String ALL = "data-loss:";

    /** The prefix of the id of the risk that the latest writes are lost. */
    public static final String RECENT = "lost-writes:";

    /** Whether the design record says that this risk does not apply. */
    boolean isDismissedIn(Design design) {
      String riskPrefix = outcome.loss() == Loss.ALL ? ALL : RECENT;
      return design.dismissed().stream()
          .anyMatch(it -> it.covers(riskPrefix + store, riskPrefix, List.of(store)));
    }
  }

  /** The behaviors of a design. The type is the key under which the design caches them. */
  private record All(List<FunctionBehavior> behaviors) {}

  /** The behavior of each of the {@link UserFunctions} of a deployment, computed once. */
  public static List<FunctionBehavior> allOf(Design design) {
    return design.derived(All.class, FunctionBehavior::compute).behaviors();
  }

  private static All compute(Design design) {
    Map<DeclaredNeeds, BehaviorAnalysis> analyses = new HashMap<>();
    return new All(
        UserFunctions.of(design).stream()
            .map(
                function ->
                    analyses
                        .computeIfAbsent(
                            function.answers(), needs -> new BehaviorAnalysis(design, needs))
                        .of(function))
            .toList());
  }

  public String name() {
    return function.name();
  }

  /** Empty if it is not known to need the component. */
  public Optional<ComponentNeed> need(String component) {
    return needs.stream().filter(it -> it.component().equals(component)).findFirst();
  }

  /** Whether neither the files nor people say what the outage of a component does to it. */
  public boolean isUnknown(String component) {
    DeclaredNeeds answers = function.answers();
    // People can settle it by saying that the list of needs is complete, or that this component is
    // not needed. The files leave it open if the code was not read, an uncertain chain leads there,
    // or the component may lie on the way of the requests.
    return need(component).isEmpty()
        && !answers.isComplete()
        && !answers.denies(component)
        && (!isTraced
            || unclear.contains(component)
            || function.starts().stream()
                .anyMatch(it -> it.access().mayPass().contains(component)));
  }

  /** The ways in which its messages are lost. */
  public List<DeliveryCause> messageLosses() {
    return deliveries.stream()
        // A notification is a broadcast from which no consumer keeps anything, so its loss loses no
        // work.
        .filter(it -> !it.isNotification())
        .flatMap(it -> it.whole().losses().stream())
        .distinct()
        .toList();
  }

  /** The ways in which its messages arrive twice at a consumer that is not known to notice it. */
  public List<DeliveryCause> repeats() {
    return deliveries.stream()
        .map(Delivery::whole)
        .filter(it -> !it.idempotent())
        .flatMap(it -> it.repeats().stream())
        .distinct()
        .toList();
  }

  /** Whether accepted work can be lost; empty if that is unknown, or it keeps nothing. */
  public Optional<Boolean> canLose() {
    if (!storeLosses.isEmpty() || !messageLosses().isEmpty()) {
      return Optional.of(true);
    }
    // Having only one copy shows a missing backup, not an ordinary fault that loses data.
    if (weakStores.stream()
        .anyMatch(it -> it.certain() && it.weakness() != WeakStore.Weakness.ONLY_COPY)) {
      return Optional.of(true);
    }
    // That nobody makes a backup does not mean that people accept the loss.
    return isDurable && weakStores.isEmpty() ? Optional.of(false) : Optional.empty();
  }

  /**
   * Whether its work can take effect twice; empty if that is unknown. It is unknown for a request
   * that changes something, because its caller can send it again.
   */
  public Optional<Boolean> canRepeat() {
    if (deliveries.stream().anyMatch(it -> it.harmOfRepeat().isPresent())) {
      return Optional.of(true);
    }
    // Only background work whose message paths are all understood, and repeat nothing unnoticed, is
    // known to be safe.
    boolean isKnown =
        !deliveries.isEmpty()
            && repeats().isEmpty()
            && function.isBackgroundWork()
            && deliveries.stream().noneMatch(it -> it.guarantee() == Guarantee.UNKNOWN);
    return isKnown ? Optional.of(false) : Optional.empty();
  }

  /** The promise that describes exactly this behavior. What is unknown stays undecided. */
  public FunctionPromise asPromise() {
    return new FunctionPromise(
        tolerance(onFailure.effect()),
        tradeOff
            .choice()
            // The choice is only promised if its evidence is certain and it is known whether a
            // caller waits.
            .filter(unused -> tradeOff.isCertain() && tradeOff.caller() != TradeOff.Caller.UNKNOWN),
        canLose(),
        canRepeat());
  }

  private static Optional<FunctionPromise.OnFailure> tolerance(Impact.Effect effect) {
    return switch (effect) {
      case WORKS, DEGRADED -> Optional.of(FunctionPromise.OnFailure.KEEPS_WORKING);
      case LATE -> Optional.of(FunctionPromise.OnFailure.MAY_BE_LATE);
      case STOPS -> Optional.of(FunctionPromise.OnFailure.MAY_STOP);
      case UNKNOWN -> Optional.empty();
    };
  }
}
