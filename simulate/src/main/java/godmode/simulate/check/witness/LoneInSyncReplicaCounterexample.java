package godmode.simulate.check.witness;

import com.google.auto.service.AutoService;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.model.KafkaPartition;
import java.util.List;
import java.util.Optional;

/** A record is acknowledged while only one disk holds it, and that disk is lost. */
@AutoService(CounterexampleScenario.class)
public final class LoneInSyncReplicaCounterexample implements CounterexampleScenario {
  @Override
  public String rule() {
    return "lone-in-sync-replica";
  }

  @Override
  public Optional<Scenario<?, ?>> scenario(RuleSubject subject, Design design) {
    return KafkaPartitionModels.ofBroker(subject)
        .filter(p -> p.copies() > 1 && p.min() <= p.copies())
        .flatMap(
            p ->
                p.scenario(
                    design,
                    "A record of "
                        + p.name()
                        + " that was acknowledged with acks=all survives the loss of one disk.",
                    KafkaPartition.ON_SOME_DISK,
                    new KafkaPartition(p.copies(), p.min(), true, false, 1, true, 0, 1),
                    List.of()));
  }
}
