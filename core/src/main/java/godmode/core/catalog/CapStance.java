package godmode.core.catalog;

import java.util.List;
import java.util.Optional;

/**
 * A technology's default CAP class and the settings that change it.
 *
 * @param stance the class with default settings
 * @param tunableBy the settings that change the class
 */
public record CapStance(
    CapClass stance, List<String> tunableBy, Optional<String> note, SourceCitations provenance) {
  public CapStance {
    tunableBy = List.copyOf(tunableBy);
  }
}
