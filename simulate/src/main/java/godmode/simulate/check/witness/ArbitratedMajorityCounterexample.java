package godmode.simulate.check.witness;

import com.google.auto.service.AutoService;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.failure.FailureModel;
import godmode.core.quorum.Majority;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.model.PrimaryBackup;
import java.util.Optional;

/**
 * A write that MongoDB acknowledged with the write concern it chooses for a set with arbiters, and
 * a failover.
 */
@AutoService(CounterexampleScenario.class)
public final class ArbitratedMajorityCounterexample implements CounterexampleScenario {
  private static final int DATA_MAX = 5;

  @Override
  public String rule() {
    return "arbitrated-majority";
  }

  @Override
  public Optional<Scenario<?, ?>> scenario(RuleSubject subject, Design design) {
    if (!(subject instanceof Cluster store)) {
      return Optional.empty();
    }
    Optional<Integer> arbiters = store.fact(Attributes.ARBITERS).value().filter(n -> n > 0);
    Optional<Integer> voters = FailureModel.of(design, store).replication().voters().value();
    return arbiters.flatMap(a -> voters.flatMap(n -> scenario(store, design, a, n)));
  }

  private static Optional<Scenario<?, ?>> scenario(
      Cluster store, Design design, int arbiters, int voters) {
    int data = voters - arbiters;
    if (data < 2 || data > DATA_MAX) {
      return Optional.empty();
    }
    int copies = waitedFor(voters, data);
    return Optional.of(
        ReplicatedWriteScenario.scenario(
            new PrimaryBackup(data - 1, copies, Majority.of(voters), arbiters, true, true),
            store,
            design,
            ", the default of MongoDB for such a replica set"));
  }

  /**
   * Copies besides the primary that the implicit write concern waits for
   * (https://www.mongodb.com/docs/manual/reference/mongodb-defaults/).
   */
  private static int waitedFor(int voters, int data) {
    int majority = Majority.of(voters);
    return data <= majority ? 0 : majority - 1;
  }
}
