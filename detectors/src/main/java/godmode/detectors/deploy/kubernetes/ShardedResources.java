package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.SpreadConstraint;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the placement and storage of sharded databases from operator resources. */
final class ShardedResources {
  private ShardedResources() {}

  /**
   * PD is what votes, so its placement and its budget are those of the cluster and of its voters.
   */
  static void tidb(OperatorResource resource, ObjectReferenceResolver cluster) {
    OperatorResource is = resource.alsoOfVoters();
    boolean own = is.spec().get("pd.topologySpreadConstraints").isPresent();
    is.spreadByOperator(own ? "pd.topologySpreadConstraints" : "topologySpreadConstraints");
    is.affinity(is.spec().get("pd.affinity").isPresent() ? "pd.affinity" : "affinity");
    if (Stream.of(
            "topologySpreadConstraints", "affinity", "pd.topologySpreadConstraints", "pd.affinity")
        .noneMatch(path -> is.spec().get(path).isPresent())) {
      is.say(
          ObservedValue.byDefault(
              Attributes.NODE_SPREAD, SpreadConstraint.NONE, is.spec().place()));
    }
    resource.text("tidb", "pd.config", "pd.toml");
    resource.settings("tidb", "pd.config");
    is.ownBudget(
        "pd.replicas",
        Map.of(
            "app.kubernetes.io/name", "tidb-cluster",
            "app.kubernetes.io/managed-by", "tidb-operator",
            "app.kubernetes.io/instance", is.name(),
            "app.kubernetes.io/component", "pd"),
        cluster);
  }

  /** The operator never puts two coordinators in one fault domain, which is a node by default. */
  static void foundationDb(OperatorResource is) {
    is.spec()
        .get("faultDomain.key")
        .flatMap(
            key ->
                key.text()
                    .map(word -> word.equals("foundationdb.org/none") ? "none" : word)
                    .flatMap(word -> PodPlacement.keptApartBy(word, key.place())))
        .ifPresent(is::say);
  }
}
