package godmode.core.delivery;

import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.evidence.HandlerOption;
import godmode.core.evidence.HandlerOptions;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Eviction;
import godmode.core.failure.FailureModel;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.failure.FaultWords;
import godmode.core.failure.Loss;
import godmode.core.failure.OrdinaryLosses;
import godmode.core.failure.StoreAnalysis;
import godmode.core.remedy.Remedies;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges a broker by its outcomes in the failure model, and reads what the files say about a queue.
 */
final class BrokerStage {
  private BrokerStage() {}

  /** Empty if the files only have the broker's address. */
  static Optional<Judgment> of(Design design, Cluster broker) {
    if (!broker.facts().mentions(Attributes.ORCHESTRATOR)) {
      return Optional.empty();
    }
    StoreAnalysis analysis = FailureModel.of(design, broker);
    Optional<DeliveryCause> loss =
        // The loss of all data is worse than the loss of recent writes, so only the worse is
        // reported.
        OrdinaryLosses.ofAllData(analysis)
            .map(it -> cause(Hazard.BROKER_LOSES_DATA, design, analysis, it))
            .or(
                () ->
                    analysis
                        .outcome(Fault.MEMBER)
                        .filter(it -> it.loss() == Loss.RECENT)
                        .or(() -> OrdinaryLosses.inFailover(analysis))
                        .map(it -> cause(Hazard.BROKER_LOSES_WRITES, design, analysis, it)));
    List<Judgment.Unknown> unknowns =
        analysis.outcome(Fault.RESTART).filter(it -> it.loss() == Loss.UNKNOWN).stream()
            .map(
                restart ->
                    new Judgment.Unknown(
                        "whether " + broker.id() + " keeps its data in a restart", false))
            .toList();
    return Optional.of(
        new Judgment(
            Stream.concat(loss.stream(), eviction(broker).stream()).toList(), unknowns, false));
  }

  static boolean hasReplicas(Design design, Cluster broker) {
    return FailureModel.of(design, broker).members().value().filter(it -> it > 1).isPresent();
  }

  private static DeliveryCause cause(
      Hazard hazard, Design design, StoreAnalysis store, FailureOutcome outcome) {
    String remedy = Remedies.durability(design, store, outcome).text();
    return hazard
        .in(store.component(), outcome.evidence())
        .told(
            store.component()
                + " "
                + FaultWords.of(outcome.fault()).predicate()
                + ": "
                + outcome.because())
        // The advice of a cause has no final period.
        .changedBy(remedy.replaceFirst("\\.$", ""));
  }

  private static Optional<DeliveryCause> eviction(Cluster broker) {
    return Eviction.of(broker).map(it -> Hazard.EVICTED.in(broker.id(), it));
  }

  /**
   * The lease of a provider's queue, its dead-letter queue, and the timeout of a function that
   * consumes it.
   */
  static HandlerOptions queueOptions(Cluster queue, boolean isConsumedByFunction) {
    return new HandlerOptions(
        Stream.of(
                option(
                    HandlerOption.LEASE,
                    setting(queue, "VisibilityTimeout"),
                    "Raise the visibility timeout of the queue"),
                option(HandlerOption.DEAD_LETTER, setting(queue, "RedrivePolicy"), ""),
                option(HandlerOption.WORK_LIMIT, setting(queue, "consumer-timeout"), "")
                    .filter(it -> isConsumedByFunction))
            .flatMap(Optional::stream)
            .toList());
  }

  private static Optional<HandlerOptions.Setting> option(
      HandlerOption option, Fact<String> fact, String advice) {
    return fact.value()
        .flatMap(
            value ->
                places(fact).stream()
                    .findFirst()
                    .map(
                        location ->
                            new HandlerOptions.Setting(option, value, false, advice, location)));
  }

  private static Fact<String> setting(Cluster broker, String key) {
    return broker.fact(Attribute.setting(broker.technology().map(Technology::id).orElse(""), key));
  }

  private static List<SourceLocation> places(Fact<?> fact) {
    return fact.origins().stream().flatMap(it -> it.place().stream()).toList();
  }
}
