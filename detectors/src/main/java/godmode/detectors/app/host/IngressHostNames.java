package godmode.detectors.app.host;

import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host names that the repository serves through an Ingress, the Gateway API, Istio, OpenShift
 * or Traefik. A call to such a name is a call to the Service behind it.
 */
public final class IngressHostNames {

  /**
   * Matches a URL such as {@code https://shop.example/api?x=1}; group 1 is its path, if it has one.
   */
  private static final Pattern URL_PATH = Pattern.compile("^[\\w+.-]+://[^/]+(/[^?#\\s]*)?.*");

  private final Map<String, List<Route>> byHost = new HashMap<>();

  /**
   * A routing rule of one host.
   *
   * @param path the prefix of the paths that it matches
   * @param service the name of the Kubernetes Service that it leads to
   */
  private record Route(String path, String service) {}

  private IngressHostNames() {}

  /** The shared instance for a repository. */
  public static IngressHostNames of(ParsedRepository repository) {
    return repository.shared(IngressHostNames.class, IngressHostNames::find);
  }

  private static IngressHostNames find(ParsedRepository repository) {
    IngressHostNames hosts = new IngressHostNames();
    for (KubernetesObjects objects : repository.of(KubernetesObjects.class)) {
      objects.objects().stream().flatMap(it -> PublishedRoute.in(it).stream()).forEach(hosts::add);
    }
    return hosts;
  }

  private void add(PublishedRoute route) {
    // A missing or wildcard host does not identify the target of a call.
    if (!route.host().isEmpty() && !route.host().startsWith("*")) {
      byHost
          .computeIfAbsent(route.host().toLowerCase(Locale.ROOT), unused -> new ArrayList<>())
          // The backend "orders.shop.svc" is the Service "orders".
          .add(new Route(route.prefix(), route.backend().replaceFirst("\\..*$", "")));
    }
  }

  /**
   * The Service with the longest matching path; empty if the host is not served or two Services
   * match equally.
   *
   * @param address the URL, whose path selects the Service
   */
  public Optional<String> service(String host, String address) {
    List<Route> routes = byHost.get(host.toLowerCase(Locale.ROOT));
    if (routes == null) {
      return Optional.empty();
    }
    Matcher url = URL_PATH.matcher(address);
    String path = url.matches() && url.group(1) != null ? url.group(1) : "/";
    List<Route> matchingRoutes =
        routes.stream().filter(route -> path.startsWith(route.path())).toList();
    int longestPath =
        matchingRoutes.stream().mapToInt(route -> route.path().length()).max().orElse(0);
    List<String> services =
        matchingRoutes.stream()
            .filter(route -> route.path().length() == longestPath)
            .map(Route::service)
            .distinct()
            .sorted(Comparator.naturalOrder())
            .toList();
    return services.size() == 1 ? Optional.of(services.get(0)) : Optional.empty();
  }
}
