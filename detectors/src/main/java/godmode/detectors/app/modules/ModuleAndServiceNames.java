package godmode.detectors.app.modules;

import godmode.formats.ParsedRepository;
import godmode.formats.compose.ComposeProject;
import godmode.formats.compose.ComposeService;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The names of the repository's modules and deployed services. */
public final class ModuleAndServiceNames {
  private final ModuleNames names;

  /**
   * The service, container and host names of Compose, and the names of Kubernetes Services, in
   * lower case.
   */
  private final Set<String> deployedNames = new TreeSet<>();

  private ModuleAndServiceNames(ModuleNames names) {
    this.names = names;
  }

  /** The shared instance for a repository. */
  public static ModuleAndServiceNames of(ParsedRepository repository, Modules modules) {
    return repository
        .derived(ModuleAndServiceNames.class, () -> List.of(find(repository, modules)))
        .get(0);
  }

  private static ModuleAndServiceNames find(ParsedRepository repository, Modules modules) {
    ModuleAndServiceNames result = new ModuleAndServiceNames(ModuleNames.of(modules, repository));
    for (ComposeProject project : repository.of(ComposeProject.class)) {
      for (ComposeService service : project.services()) {
        result.deployedNames.add(lowerCase(service.name()));
        service
            .containerName()
            .ifPresent(name -> result.deployedNames.add(lowerCase(name.written())));
        service.hostname().ifPresent(name -> result.deployedNames.add(lowerCase(name.written())));
      }
    }
    for (KubernetesObjects objects : repository.of(KubernetesObjects.class)) {
      objects.objects().stream()
          .filter(object -> object.kind().equals("Service"))
          .forEach(object -> result.deployedNames.add(lowerCase(object.name())));
    }
    return result;
  }

  /** All names that may be known, in lower case. */
  public List<String> all() {
    return Stream.concat(names.all().stream(), deployedNames.stream()).toList();
  }

  /** Whether a host is a module or a deployed service. */
  public boolean isKnown(String host) {
    return owner(host).isPresent() || deployedNames.contains(lowerCase(host));
  }

  /**
   * Whether a host is a name of this module.
   *
   * @param module its id
   */
  public boolean isOf(String host, String module) {
    return owner(host).filter(module::equals).isPresent();
  }

  /** The id of the only module with this name. */
  public Optional<String> owner(String host) {
    return names.owner(host);
  }

  /** The module that a Compose service runs. */
  public Optional<String> module(ComposeService service, Modules modules) {
    return DeployedModuleSettings.module(service, modules, names);
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
