package godmode.core.evidence;

import godmode.core.fact.Facts;
import java.util.List;

/**
 * A lock, leader election or scheduled job found in the repository.
 *
 * @param owner id of the component that uses it
 * @param detectionSites sorted by place
 */
public record DetectedMutualExclusion(
    String name,
    MutualExclusionKind kind,
    String owner,
    List<Environment> environments,
    Facts facts,
    List<DetectionSite> detectionSites) {
  public DetectedMutualExclusion {
    environments = List.copyOf(environments);
    detectionSites = List.copyOf(detectionSites);
  }
}
