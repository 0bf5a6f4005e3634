package godmode.simulate.check.witness;

import com.google.auto.service.AutoService;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.model.KafkaPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An out-of-sync replica becomes leader, and a record that the others had is lost. */
@AutoService(CounterexampleScenario.class)
public final class UncleanLeaderElectionCounterexample implements CounterexampleScenario {
  private static final int COPIES_MAX = 7;

  @Override
  public String rule() {
    return "unclean-leader-election";
  }

  @Override
  public Optional<Scenario<?, ?>> scenario(RuleSubject subject, Design design) {
    if (!(subject instanceof Cluster broker) || !broker.runs("kafka")) {
      return Optional.empty();
    }
    Optional<Boolean> unclean = broker.fact(Attributes.UNCLEAN_LEADER_ELECTION).value();
    if (unclean.isEmpty()) {
      return Optional.empty();
    }
    List<String> assumed = new ArrayList<>();
    int copies =
        ActorNames.copies(broker)
            .orElseGet(
                () -> assumed(assumed, 3, "the replication factor is assumed, not configured"));
    int min =
        broker
            .fact(Attributes.MIN_INSYNC_REPLICAS)
            .value()
            .orElseGet(() -> assumed(assumed, 1, "min.insync.replicas is assumed, not configured"));
    if (copies > COPIES_MAX || min < 1 || min >= copies) {
      return Optional
          .empty(); // what acks=all acknowledges is on every copy, and no election loses it
    }
    return new KafkaPartitionModels.Partition(broker.id(), broker, copies, min)
        .scenario(
            design,
            "Every leader of a partition of " + broker.id() + " has every acknowledged record.",
            KafkaPartition.LEADER_HAS_ALL,
            new KafkaPartition(copies, min, true, unclean.get(), 1, true, copies - 1, 0),
            assumed);
  }

  private static int assumed(List<String> assumed, int value, String given) {
    assumed.add(given);
    return value;
  }
}
