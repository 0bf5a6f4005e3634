package godmode.detectors.deploy.compose;

import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.formats.ParsedRepository;
import java.util.function.BiConsumer;

/** The products of Compose services, for detectors of other packages. */
public final class ComposeProducts {
  private ComposeProducts() {}

  /** Passes each service that runs a known technology to the action. */
  public static void forEach(
      ParsedRepository units, TechnologyLookup known, BiConsumer<Technology, String> action) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      for (Container container : project.containers()) {
        project
            .technology(container)
            .ifPresent(technology -> action.accept(technology, container.name()));
      }
    }
  }
}
