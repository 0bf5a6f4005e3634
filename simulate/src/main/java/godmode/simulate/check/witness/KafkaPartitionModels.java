package godmode.simulate.check.witness;

import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.MessageChannel;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.model.KafkaPartition;
import java.util.List;
import java.util.Optional;

/** The partitions behind a broker's defaults or a topic's own numbers. */
final class KafkaPartitionModels {
  private static final int COPIES_MAX = 7;

  private KafkaPartitionModels() {}

  /**
   * A partition of a broker.
   *
   * @param name as in {@code a partition of …}
   * @param broker the cluster
   */
  record Partition(String name, Cluster broker, int copies, int min) {
    /** The scenario with these failures. */
    Optional<Scenario<?, ?>> scenario(
        Design design,
        String claim,
        Invariant<KafkaPartition.State> property,
        KafkaPartition model,
        List<String> assumed) {
      return Optional.of(
          new Scenario<>(
              model,
              property,
              min > copies ? List.of() : KafkaPartition.GOALS,
              new PartitionNarrator(
                  model,
                  claim,
                  name,
                  ActorNames.clients(design, broker).get(0),
                  ActorNames.nodes(broker, copies),
                  assumed)));
    }
  }

  /** Of a broker whose files give both numbers. */
  static Optional<Partition> ofBroker(RuleSubject subject) {
    if (!(subject instanceof Cluster broker) || !broker.runs("kafka")) {
      return Optional.empty();
    }
    Fact<Integer> copies = broker.fact(Attributes.REPLICATION_FACTOR);
    return ActorNames.isWritten(copies)
        ? of(broker.id(), broker, copies, broker.fact(Attributes.MIN_INSYNC_REPLICAS))
        : Optional.empty();
  }

  /** Of a topic that sets at least one of both numbers itself. */
  static Optional<Partition> ofTopic(RuleSubject subject) {
    if (!(subject instanceof MessageChannel topic) || !topic.broker().runs("kafka")) {
      return Optional.empty();
    }
    Fact<Integer> copies = topic.fact(Attributes.REPLICATION_FACTOR);
    Fact<Integer> min = topic.fact(Attributes.MIN_INSYNC_REPLICAS);
    if (!ActorNames.isWritten(copies) && !ActorNames.isWritten(min)) {
      return Optional.empty();
    }
    return of(
        "topic " + topic.id(),
        topic.broker(),
        copies instanceof Fact.Unknown
            ? topic.broker().fact(Attributes.REPLICATION_FACTOR)
            : copies,
        min instanceof Fact.Unknown ? topic.broker().fact(Attributes.MIN_INSYNC_REPLICAS) : min);
  }

  private static Optional<Partition> of(
      String name, Cluster broker, Fact<Integer> copies, Fact<Integer> min) {
    return copies
        .value()
        .filter(n -> n >= 1 && n <= COPIES_MAX)
        .flatMap(n -> min.value().filter(m -> m >= 1).map(m -> new Partition(name, broker, n, m)));
  }

  /** The scenario in which one broker is down and a producer may block. */
  static Optional<Scenario<?, ?>> withOneAway(Partition p, Design design) {
    return p.scenario(
        design,
        "A record sent with acks=all to "
            + p.name()
            + (p.copies() == 1 ? " is answered." : " is answered while one broker is down."),
        KafkaPartition.ANSWERED,
        new KafkaPartition(p.copies(), p.min(), true, false, 1, false, p.copies() == 1 ? 0 : 1, 0),
        List.of());
  }
}
