package godmode.core.evidence;

import godmode.core.fact.SourceLocation;
import java.util.List;
import java.util.Optional;

/**
 * A statement about an entry point, a shared part or a need, in which names are resolved to
 * component ids.
 */
public record DetectedWiring(
    Wiring wiring, List<Environment> environments, Optional<SourceLocation> at) {
  public DetectedWiring {
    environments = List.copyOf(environments);
  }
}
