package godmode.simulate.check.witness;

import com.google.auto.service.AutoService;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.explore.ScenarioText;
import godmode.simulate.check.explore.ScenarioText.StepText;
import godmode.simulate.check.model.SplitCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Both sides of a partition keep operating. */
@AutoService(CounterexampleScenario.class)
public final class IgnoredQuorumCounterexample implements CounterexampleScenario {
  private static final int MEMBERS_MAX = 9;

  /** Settings with which a side that is no majority never stops. */
  private static final Set<String> GO_ON = Set.of("pc.ignore_sb", "pc.ignore_quorum");

  @Override
  public String rule() {
    return "ignored-quorum";
  }

  @Override
  public Optional<Scenario<?, ?>> scenario(RuleSubject subject, Design design) {
    if (!(subject instanceof Cluster cluster)) {
      return Optional.empty();
    }
    Optional<Integer> members =
        cluster.fact(Attributes.MEMBERS).value().filter(n -> n >= 2 && n <= MEMBERS_MAX);
    if (!(cluster.fact(Attributes.QUORUM_OVERRIDE) instanceof Fact.Unknown)) {
      return members.flatMap(
          n ->
              cluster
                  .fact(Attributes.QUORUM_OVERRIDE)
                  .value()
                  .map(setting -> overridden(cluster, n, setting)));
    }
    if (cluster
        .fact(Attributes.VERSION)
        .value()
        .filter(version -> version.matches("4\\.([3-9]|\\d\\d).*|[5-9]\\..*"))
        .isPresent()) {
      return Optional.empty();
    }
    Optional<String> handling =
        cluster
            .fact(Attributes.PARTITION_HANDLING)
            .value()
            .filter(word -> word.equals("ignore") || word.equals("pause_minority"));
    return members.flatMap(
        n ->
            handling.map(
                word ->
                    split(
                        cluster,
                        new SplitCluster(n, word.equals("pause_minority"), false),
                        "cluster_partition_handling=" + word)));
  }

  /** A switch for one start by hand; or one with which both sides go on at once. */
  private static Scenario<?, ?> overridden(Cluster cluster, int n, String setting) {
    return split(cluster, new SplitCluster(n, !GO_ON.contains(setting), true), setting + " is set");
  }

  private static Scenario<?, ?> split(Cluster cluster, SplitCluster model, String setting) {
    List<String> nodes = ActorNames.nodes(cluster, model.members());
    int all = (1 << model.members()) - 1;
    String what = cluster.runs("rabbitmq") ? "a queue" : "an item";
    return new Scenario<>(
        model,
        SplitCluster.ONE_SIDE,
        SplitCluster.GOALS,
        new ScenarioText<>(
            "During a partition, at most one side of " + cluster.id() + " acknowledges changes.",
            List.of(
                ActorNames.count(model.members(), "member", "members"),
                setting,
                "every partition into two sides",
                "1 change on each side"),
            (before, action, after) -> describe(action, after, nodes, all, what),
            (last, stuck) ->
                "Both sides acknowledged a change and do not reconcile automatically: one of the"
                    + " changes is lost."));
  }

  private static StepText describe(
      SplitCluster.Action action,
      SplitCluster.State after,
      List<String> nodes,
      int all,
      String what) {
    int members = action.side() == 1 ? after.other() : all & ~after.other();
    String side = ActorNames.set(nodes, members);
    return switch (action.act()) {
      case SPLIT ->
          StepText.of("the network", "splits the members in two")
              .with(
                  ActorNames.set(nodes, all & ~after.other())
                      + " | "
                      + ActorNames.set(nodes, after.other()));
      case PAUSE ->
          StepText.of(
              side,
              Integer.bitCount(members) == 1
                  ? "stops: it is not a majority"
                  : "stop: they are not a majority");
      case RESTART ->
          StepText.of(
              ActorNames.set(nodes, Integer.lowestOneBit(members)),
              "restarts and forms its own cluster with the data it has");
      case CHANGE ->
          StepText.to(
              "a client of " + side, "changes " + what + ", and gets an acknowledgment", side);
    };
  }
}
