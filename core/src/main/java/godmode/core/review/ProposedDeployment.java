package godmode.core.review;

import godmode.core.design.Design;
import godmode.core.design.Service;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Topology;
import godmode.core.fact.Attributes;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Chooses the deployment to describe where none is known to be the main one. */
final class ProposedDeployment {
  private ProposedDeployment() {}

  /**
   * Passes over fragments, which run at most half as much as the largest deployment. Of the rest,
   * the one nearest to production counts, then the largest.
   */
  static Design among(List<Design> designs, Topology topology) {
    long largest = designs.stream().mapToLong(ProposedDeployment::size).max().orElse(0);
    return Collections.max(
        designs,
        Comparator.comparing((Design it) -> 2 * size(it) > largest)
            .thenComparing(it -> canBeStarted(it, topology))
            .thenComparing(it -> !it.environment().isForDevelopment())
            .thenComparing(it -> !it.environment().isBeforeProduction())
            .thenComparing(it -> !Environment.TEST.selects(it.environment()))
            .thenComparingLong(ProposedDeployment::size)
            .thenComparingInt(it -> it.clusters().size()));
  }

  /** The number of its own applications, and of the stores that hold their data. */
  private static long size(Design design) {
    return design.services().stream().filter(ProposedDeployment::isOwnApplication).count()
        + design.clusters().stream()
            .filter(it -> it.type().keepsState() && design.internalStoreReason(it).isEmpty())
            .count();
  }

  /** A known product that is only pulled, such as an ingress controller, is somebody else's. */
  private static boolean isOwnApplication(Service service) {
    return service.type().answersRequests()
        && (service.technology().isEmpty()
            || service.fact(Attributes.THIRD_PARTY_IMAGE).isAbsent());
  }

  private static boolean canBeStarted(Design design, Topology topology) {
    return topology
        .deployment(design.environment())
        .filter(it -> !it.files().isEmpty() && !it.isOnlyOverride())
        .isPresent();
  }
}
