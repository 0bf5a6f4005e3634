package godmode.detectors.app.spring;

import godmode.detectors.app.host.ListeningPorts;
import godmode.detectors.app.host.PublishedPorts;
import godmode.detectors.app.modules.ModuleAndServiceNames;
import godmode.detectors.app.modules.Modules;
import godmode.formats.ParsedRepository;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells which hosts are modules or deployed services of the repository, and which of them listens
 * on a local port.
 */
final class ModuleAndServiceHosts {

  /**
   * Matches {@code http://localhost:8081/api} or {@code localhost:8081}: group 1 is the host, and
   * group 2 the port.
   */
  private static final Pattern URL =
      Pattern.compile("(?:[a-z+]+://)?([\\w.-]+):(\\d{1,5})(?:/.*)?");

  /** Spring Boot's default port. */
  private static final String DEFAULT_PORT = "8080";

  private final ModuleAndServiceNames names;

  /** The ports that Compose files publish on the host. */
  private final PublishedPorts publishedPorts;

  /**
   * The ports that applications listen on according to a text search, which runs only if it is
   * needed.
   */
  private final Supplier<ListeningPorts> listeningPorts;

  /** The ids of the Spring modules, by their {@code server.port}. */
  private final Map<String, Set<String>> modulesByPort = new TreeMap<>();

  private ModuleAndServiceHosts(
      ModuleAndServiceNames names,
      PublishedPorts publishedPorts,
      Supplier<ListeningPorts> listeningPorts) {
    this.listeningPorts = listeningPorts;
    this.names = names;
    this.publishedPorts = publishedPorts;
  }

  static ModuleAndServiceHosts of(
      ParsedRepository repository, Collection<ApplicationProfile> profiles) {
    Modules modules = Modules.of(repository);
    ModuleAndServiceHosts hosts =
        new ModuleAndServiceHosts(
            ModuleAndServiceNames.of(repository, modules),
            PublishedPorts.of(repository),
            () -> ListeningPorts.of(repository));
    for (ApplicationProfile profile : profiles) {
      String port = profile.configuration().text("server.port").orElse(DEFAULT_PORT);
      hosts
          .modulesByPort
          .computeIfAbsent(port, unused -> new TreeSet<>())
          .add(profile.module().id());
    }
    return hosts;
  }

  /** Whether a host is a module or a deployed service. */
  boolean isKnown(String host) {
    return names.isKnown(host);
  }

  /** Whether a name is one of the module's own. */
  boolean isSelf(String host, ApplicationProfile profile) {
    return names.isOf(host, profile.module().id());
  }

  /**
   * The other module or container on the port of a local address; empty if it is ambiguous or may
   * be the caller itself.
   */
  Optional<String> onLocalPort(String url, ApplicationProfile caller) {
    Matcher matcher = URL.matcher(url.strip());
    if (!matcher.matches() || !ConnectionString.isLoopback(matcher.group(1))) {
      return Optional.empty();
    }
    Set<String> owners = new TreeSet<>(modulesByPort.getOrDefault(matcher.group(2), Set.of()));
    publishedPorts
        .owner(Integer.parseInt(matcher.group(2)), caller.module().folder(), caller.environment())
        .ifPresent(owners::add);
    if (owners.isEmpty()) {
      owners.addAll(listeningPorts.get().at(Integer.parseInt(matcher.group(2))));
    }
    return owners.size() == 1
        ? owners.stream().filter(owner -> !owner.equals(caller.module().id())).findFirst()
        : Optional.empty();
  }
}
