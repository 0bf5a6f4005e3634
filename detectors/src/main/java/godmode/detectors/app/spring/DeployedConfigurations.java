package godmode.detectors.app.spring;

import godmode.formats.ParsedRepository;
import godmode.formats.spring.SpringConfiguration;
import java.util.List;

/** The configurations with which the deployments run a Spring application. */
public final class DeployedConfigurations {
  private DeployedConfigurations() {}

  /** The default configuration and those of deployments; empty if the folder has no application. */
  public static List<SpringConfiguration> of(ParsedRepository repository, String folder) {
    return ApplicationProfiles.of(repository).stream()
        // A configuration with a base only comes from a Spring profile that no deployment
        // activates.
        .filter(profile -> profile.module().folder().equals(folder) && profile.base().isEmpty())
        .map(ApplicationProfile::configuration)
        .distinct()
        .toList();
  }
}
