package godmode.detectors.deploy.kubernetes;

import godmode.detectors.app.modules.DeployedModuleSettings;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.ModuleNames;
import godmode.detectors.app.modules.Modules;
import godmode.detectors.server.role.ProductFromNames;
import godmode.formats.ParsedRepository;
import godmode.formats.properties.Property;
import godmode.formats.settings.RawSetting;
import godmode.formats.spring.SpringApplication;
import godmode.formats.spring.SpringConfiguration;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The Spring configuration of the modules that workloads run, with the profiles they are given. */
final class WorkloadSpringConfigurations {

  /**
   * Matches a dependency that makes a module listen for HTTP, such as {@code
   * spring-boot-starter-web}.
   */
  private static final Pattern WEB_LIBRARY =
      Pattern.compile(".*(starter-web|starter-webflux|starter-jersey|gateway|eureka-server).*");

  private static final Pattern PORT = Pattern.compile("\\d{2,5}");

  private final ModuleNames moduleNames;
  private final Modules modules;
  private final List<SpringApplication> applications;

  private WorkloadSpringConfigurations(
      ModuleNames moduleNames, Modules modules, List<SpringApplication> applications) {
    this.moduleNames = moduleNames;
    this.modules = modules;
    this.applications = applications;
  }

  static WorkloadSpringConfigurations of(ParsedRepository repository) {
    Modules modules = Modules.of(repository);
    return new WorkloadSpringConfigurations(
        ModuleNames.of(modules, repository), modules, repository.of(SpringApplication.class));
  }

  /**
   * Returns the variables of a workload, followed by the settings of its application. It is unknown
   * what whole ConfigMaps and Secrets ({@code envFrom}) override, so only variables count for an
   * application that imports one.
   */
  List<RawSetting> settings(Workload workload, List<RawSetting> variables) {
    List<RawSetting> settings = new ArrayList<>(variables);
    if (workload.container().at("envFrom").isEmpty()) {
      for (Property property :
          activeConfiguration(workload).map(SpringConfiguration::settings).orElse(List.of())) {
        ConfigNode value = property.value();
        if (value.isScalar()) {
          settings.add(new RawSetting(property.key(), value.written(), value.place()));
        }
      }
    }
    return settings;
  }

  /**
   * The port of a web application, where its own configuration says it and nothing overrides it.
   */
  Optional<RawSetting> port(Workload workload, ObjectReferenceResolver references) {
    boolean mayBeOverridden =
        references.settings(workload).stream()
            .anyMatch(setting -> setting.key().toLowerCase(Locale.ROOT).contains("port"));
    // A ConfigMap or Secret that is imported as a whole may set the port, too.
    boolean usesOwnPort = workload.container().at("envFrom").isEmpty() && !mayBeOverridden;
    return module(workload)
        .filter(module -> usesOwnPort && module.dependsOn(WEB_LIBRARY))
        .flatMap(module -> activeConfiguration(workload))
        .flatMap(configuration -> configuration.get("server.port"))
        .filter(port -> port.isScalar() && PORT.matcher(port.written()).matches())
        .map(port -> new RawSetting("server.port", port.written(), port.place()));
  }

  /** The module that a workload runs, if it is here. */
  Optional<Module> module(Workload workload) {
    return moduleNames
        .owner(workload.name())
        .or(() -> moduleNames.owner(ProductFromNames.imageName(workload.image())))
        .flatMap(
            id ->
                modules.startable().stream()
                    .filter(candidate -> candidate.id().equals(id))
                    .findFirst());
  }

  private Optional<SpringConfiguration> activeConfiguration(Workload workload) {
    return module(workload)
        .flatMap(
            module ->
                applications.stream()
                    .filter(application -> application.folder().equals(module.folder()))
                    .findFirst())
        .map(
            application ->
                application.view(DeployedModuleSettings.activation(workload.container())));
  }
}
