package godmode.simulate.check.witness;

import com.google.auto.service.AutoService;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.vocabulary.ReplicationMode;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.model.PrimaryBackup;
import godmode.simulate.check.model.PrimaryIsolation;
import java.time.Duration;
import java.util.Optional;

/** An acknowledged write is missing from the new primary after a failover. */
@AutoService(CounterexampleScenario.class)
public final class LossyFailoverCounterexample implements CounterexampleScenario {
  private static final int REPLICAS_MAX = 4;

  @Override
  public String rule() {
    return "lossy-failover";
  }

  @Override
  public Optional<Scenario<?, ?>> scenario(RuleSubject subject, Design design) {
    if (!(subject instanceof Cluster store)) {
      return Optional.empty();
    }
    Fact<Integer> sentinels = store.fact(Attributes.SENTINELS);
    if (!(sentinels instanceof Fact.Unknown)) {
      Optional<Integer> quorum = store.fact(Attributes.SENTINEL_QUORUM).value();
      return sentinels
          .value()
          .filter(n -> quorum.filter(wanted -> wanted > n).isEmpty()) // else none is promoted
          .map(n -> watched(store, design, n));
    }
    boolean mayLose = store.fact(Attributes.RPO).value().filter(Duration::isZero).isEmpty();
    return store
        .fact(Attributes.REPLICATION_MODE)
        .value()
        .filter(mode -> mode == ReplicationMode.SYNCHRONOUS || !mayLose)
        .map(mode -> shipped(store, design, mode == ReplicationMode.SYNCHRONOUS ? 1 : 0));
  }

  private static Scenario<?, ?> watched(Cluster store, Design design, int sentinels) {
    boolean yields =
        store.fact(Attributes.MIN_REPLICAS_TO_WRITE).value().filter(n -> n > 0).isPresent();
    if (yields && store.fact(Attributes.RPO).value().filter(Duration::isZero).isPresent()) {
      return shipped(store, design, 0); // no server of Redis waits for a copy before it answers
    }
    return FailoverScenario.scenario(
        new PrimaryIsolation(2, 0, 1, yields, true),
        store,
        design,
        ActorNames.count(sentinels, "Sentinel promotes", "Sentinels promote")
            + " another when they cannot reach it");
  }

  private static Scenario<?, ?> shipped(Cluster store, Design design, int waits) {
    int members = store.fact(Attributes.MEMBERS).value().orElse(2);
    int replicas = Math.max(1, Math.min(members - 1, REPLICAS_MAX));
    return ReplicatedWriteScenario.scenario(
        new PrimaryBackup(replicas, waits, 1, 0, true, true), store, design, "");
  }
}
