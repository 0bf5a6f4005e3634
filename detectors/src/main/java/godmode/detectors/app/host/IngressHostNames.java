package godmode.detectors.app.host;

import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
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
  private static final Pattern RULE = Pattern.compile("(Host|PathPrefix|Path)\\(([^)]*)\\)");
  private static final Pattern QUOTED = Pattern.compile("[`\"']([^`\"']+)[`\"']");
  private static final Pattern URL_PATH = Pattern.compile("^[\\w+.-]+://[^/]+(/[^?#\\s]*)?.*");

  private final Map<String, List<Route>> byHost = new HashMap<>();

  private record Route(String path, String service) {}

  private IngressHostNames() {}

  /** The shared instance for a repository. */
  public static IngressHostNames of(ParsedRepository units) {
    return units.shared(IngressHostNames.class, IngressHostNames::find);
  }

  private static IngressHostNames find(ParsedRepository units) {
    IngressHostNames hosts = new IngressHostNames();
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      unit.objects().forEach(hosts::add);
    }
    return hosts;
  }

  private void add(KubernetesObject object) {
    ConfigNode spec = object.root().at("spec").orElse(object.root());
    switch (object.kind()) {
      case "Ingress" -> ingress(spec);
      case "HTTPRoute", "GRPCRoute" -> gatewayRoute(spec);
      case "VirtualService" -> virtualService(spec);
      case "IngressRoute" -> traefik(spec);
      case "Route" -> add(spec.text("host"), spec.text("path").orElse("/"), spec.text("to.name"));
      default -> {}
    }
  }

  private void ingress(ConfigNode spec) {
    for (ConfigNode rule : items(spec, "rules")) {
      for (ConfigNode path : rule.get("http.paths").map(ConfigNode::items).orElse(List.of())) {
        add(
            rule.text("host"),
            path.text("path").orElse("/"),
            path.text("backend.service.name").or(() -> path.text("backend.serviceName")));
      }
    }
  }

  private void gatewayRoute(ConfigNode spec) {
    for (ConfigNode host : items(spec, "hostnames")) {
      for (ConfigNode rule : items(spec, "rules")) {
        for (ConfigNode backend : items(rule, "backendRefs")) {
          add(host.text(), first(rule, "matches", "path.value"), backend.text("name"));
        }
      }
    }
  }

  private void virtualService(ConfigNode spec) {
    for (ConfigNode host : items(spec, "hosts")) {
      for (ConfigNode rule : items(spec, "http")) {
        for (ConfigNode route : items(rule, "route")) {
          add(host.text(), first(rule, "match", "uri.prefix"), route.text("destination.host"));
        }
      }
    }
  }

  private void traefik(ConfigNode spec) {
    for (ConfigNode route : items(spec, "routes")) {
      List<String> hosts = new ArrayList<>();
      String path = "/";
      Matcher rules = RULE.matcher(route.text("match").orElse(""));
      while (rules.find()) {
        Matcher quoted = QUOTED.matcher(rules.group(2));
        while (quoted.find()) {
          if (rules.group(1).equals("Host")) {
            hosts.add(quoted.group(1));
          } else {
            path = quoted.group(1);
          }
        }
      }
      for (ConfigNode service : items(route, "services")) {
        for (String host : hosts) {
          add(Optional.of(host), path, service.text("name"));
        }
      }
    }
  }

  private static String first(ConfigNode rule, String list, String path) {
    return items(rule, list).stream()
        .flatMap(match -> match.text(path).stream())
        .findFirst()
        .orElse("/");
  }

  private static List<ConfigNode> items(ConfigNode value, String field) {
    return value.at(field).map(ConfigNode::items).orElse(List.of());
  }

  private void add(Optional<String> host, String path, Optional<String> service) {
    if (host.isPresent() && service.isPresent() && !host.get().startsWith("*")) {
      byHost
          .computeIfAbsent(host.get().toLowerCase(Locale.ROOT), unused -> new ArrayList<>())
          .add(
              new Route(
                  path.replaceFirst("[*(].*$", ""), service.get().replaceFirst("\\..*$", "")));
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
    List<Route> fitting = routes.stream().filter(route -> path.startsWith(route.path())).toList();
    int longest = fitting.stream().mapToInt(route -> route.path().length()).max().orElse(0);
    List<String> services =
        fitting.stream()
            .filter(route -> route.path().length() == longest)
            .map(Route::service)
            .distinct()
            .sorted(Comparator.naturalOrder())
            .toList();
    return services.size() == 1 ? Optional.of(services.get(0)) : Optional.empty();
  }
}
