package godmode.detectors.app.modules;

import godmode.formats.ParsedRepository;
import godmode.formats.compose.ComposeProject;
import godmode.formats.compose.ComposeService;
import godmode.formats.spring.SpringApplication;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Compose services that run the published image of a module, by name and port. */
final class ContainersNamedAfterModules {

  /**
   * Ports on which so many products listen that a match also needs a second image of the same
   * publisher.
   */
  private static final Set<String> COMMON_PORTS = Set.of("80", "3000", "8000", "8080");

  /**
   * A Compose service that runs a module.
   *
   * @param container the name of the service
   * @param image its image without the tag
   * @param hasCommonPort whether all ports that it shares with the module are among {@link
   *     #COMMON_PORTS}
   */
  record Match(Module module, String container, String image, boolean hasCommonPort) {
    private String publisher() {
      return image.substring(0, image.lastIndexOf('/') + 1);
    }
  }

  private ContainersNamedAfterModules() {}

  /** Returns the matches for the modules that no container is known to run yet. */
  static List<Match> find(Modules modules, ModuleNames names, ParsedRepository repository) {
    List<ComposeService> services =
        repository.of(ComposeProject.class).stream().flatMap(it -> it.services().stream()).toList();
    Set<String> runningModuleIds = new HashSet<>();
    // These services are candidates: they are neither built here nor exactly named after a module.
    List<ComposeService> unassignedServices = new ArrayList<>();
    for (ComposeService service : services) {
      Optional<String> namedModuleId =
          names.owner(service.name()).or(() -> names.owner(DeployedImage.baseName(image(service))));
      namedModuleId.ifPresent(runningModuleIds::add);
      service
          .build()
          .flatMap(it -> it.context().text())
          .map(Module::id)
          .ifPresent(runningModuleIds::add);
      // An image without a publisher is a product, or was built on this machine.
      if (namedModuleId.isEmpty() && service.build().isEmpty() && image(service).contains("/")) {
        unassignedServices.add(service);
      }
    }
    if (unassignedServices.isEmpty()) {
      return List.of();
    }
    Map<String, Set<String>> portsByFolder = ports(repository);
    List<Match> matches =
        unassignedServices.stream()
            .flatMap(service -> bestMatch(service, modules, names, portsByFolder).stream())
            .filter(it -> !runningModuleIds.contains(it.module().id()))
            .distinct()
            .toList();
    return matches.stream().filter(it -> isConvincing(it, matches)).toList();
  }

  /**
   * Whether all matches of the module have one image, and a common port is backed by the same
   * publisher's image of another module.
   */
  private static boolean isConvincing(Match match, List<Match> allMatches) {
    Predicate<Match> isOfModule = it -> it.module().id().equals(match.module().id());
    return allMatches.stream().filter(isOfModule).allMatch(it -> it.image().equals(match.image()))
        && (!match.hasCommonPort()
            || allMatches.stream()
                .filter(isOfModule.negate())
                .anyMatch(it -> it.publisher().equals(match.publisher())));
  }

  /** The only module that has both a name in the service's names and one of its ports. */
  private static Optional<Match> bestMatch(
      ComposeService service,
      Modules modules,
      ModuleNames names,
      Map<String, Set<String>> portsByFolder) {
    String image = image(service);
    String serviceWords =
        delimitedWords(service.name()) + delimitedWords(DeployedImage.baseName(image));
    List<Match> matches = new ArrayList<>();
    for (Module module : modules.startable()) {
      Set<String> modulePorts = portsByFolder.getOrDefault(module.folder(), Set.of());
      List<String> sharedPorts =
          modulePorts.isEmpty()
              ? List.of()
              : service.ports().stream()
                  .map(it -> String.valueOf(it.target()))
                  .filter(modulePorts::contains)
                  .toList();
      // A name that several modules share cannot identify one of them.
      if (!sharedPorts.isEmpty()
          && names.of(module).stream()
              .anyMatch(it -> it.unique() && serviceWords.contains(delimitedWords(it.text())))) {
        matches.add(
            new Match(module, service.name(), image, COMMON_PORTS.containsAll(sharedPorts)));
      }
    }
    return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
  }

  /** The ports that the profiles of each application set, by its folder. */
  private static Map<String, Set<String>> ports(ParsedRepository repository) {
    Map<String, Set<String>> byFolder = new HashMap<>();
    for (SpringApplication application : repository.of(SpringApplication.class)) {
      byFolder.put(
          application.folder(),
          Stream.concat(
                  // The base configuration, without any profile, can set a port too.
                  Stream.of(SpringApplication.Activation.NONE),
                  application.profiles().stream().map(SpringApplication.Activation::of))
              .flatMap(it -> application.view(it).text("server.port").stream())
              .collect(Collectors.toSet()));
    }
    return byFolder;
  }

  private static String image(ComposeService service) {
    // Removes a tag or digest, but not the port of a registry such as "registry:5000/app".
    return service.image().map(ConfigNode::written).orElse("").replaceFirst("[:@][^/]*$", "");
  }

  /**
   * Puts hyphens around each word, so that contains() finds only whole words: {@code -order-api-}.
   */
  private static String delimitedWords(String name) {
    return "-" + name.toLowerCase(Locale.ROOT).replaceAll("[-_.]", "-") + "-";
  }
}
