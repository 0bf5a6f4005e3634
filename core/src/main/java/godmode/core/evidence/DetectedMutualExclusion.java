package godmode.core.evidence;

import godmode.core.fact.Facts;
import java.util.List;

/**
 * A lock, leader election or scheduled job found in the repository.
 *
 * @param owner id of the component that uses it
 * @param sightings sorted by place
 */
public record DetectedMutualExclusion(
    String name,
    MutualExclusionKind kind,
    String owner,
    List<Environment> environments,
    Facts facts,
    List<DetectionSite> sightings) {
  public DetectedMutualExclusion {
    environments = List.copyOf(environments);
    sightings = List.copyOf(sightings);
  }
}
