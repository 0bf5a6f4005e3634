package godmode.rules.hazards;

import godmode.core.catalog.EvenVoterCountEffect;
import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.fact.Attributes;
import godmode.core.failure.FailureModel;
import godmode.rules.quorum.StoreVoters;
import java.util.Optional;

/** Derived facts of a cluster, by the names that rules use. */
final class DerivedClusterFacts {
  private DerivedClusterFacts() {}

  /** Empty for a name that means something else. */
  static Optional<String> of(Cluster cluster, Design design, String name) {
    return switch (name) {
      case "technology" -> Optional.of(cluster.technology().map(Technology::id).orElse("unknown"));
      case "product" -> Optional.of(cluster.product());
      case "type" -> Optional.of(cluster.type().word());
      case "stateful" ->
          Optional.of("" + cluster.technology().map(Technology::stateful).orElse(true));
      case "data-class" -> Optional.of(cluster.dataClass());
      case "on-one-host" -> Optional.of("" + cluster.onOneHost());
      case "for-observing" -> Optional.of("" + design.isObservabilityStore(cluster));
      case "votes" -> Optional.of("" + votes(cluster, design));
      default -> Optional.empty();
    };
  }

  /** If the files show no voters, it is enough that all members of the product vote. */
  private static boolean votes(Cluster cluster, Design design) {
    return StoreVoters.isNeededBy(FailureModel.of(design, cluster))
        || (cluster.fact(Attributes.VOTERS).isAbsent()
            && cluster
                .technology()
                .flatMap(product -> product.quorum("members"))
                .filter(quorum -> quorum.even() != EvenVoterCountEffect.NOT_APPLICABLE)
                .isPresent());
  }
}
