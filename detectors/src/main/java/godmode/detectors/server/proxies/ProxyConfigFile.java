package godmode.detectors.server.proxies;

import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.servers.Endpoint;
import godmode.formats.servers.LineBasedProxyConfiguration;
import godmode.formats.servers.NginxConfiguration;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A proxy configuration file, recognized by its content.
 *
 * @param technology catalog id of the proxy
 * @param targets addresses in the order of the file
 */
record ProxyConfigFile(String path, String technology, List<Endpoint> targets) {
  private static final Pattern HTTPD =
      Pattern.compile("(?im)^\\s*(ProxyPass(Match)?|BalancerMember)\\s");
  private static final Pattern NGINX = Pattern.compile("\\b(proxy|grpc)_pass\\s");
  private static final Pattern HAPROXY = Pattern.compile("(?m)^(backend|listen)\\s");

  /** {@code reverse_proxy /api/* api:8080 api2:8080}, {@code to} in its block. */
  private static final Pattern CADDY =
      Pattern.compile("^\\s*(?:reverse_proxy|proxy|to)\\s+([^#{]+?)\\s*(?:\\{.*)?$");

  private static final Pattern CADDY_HOST =
      Pattern.compile("(?:(?:https?|h2c)://)?[\\w.-]+(?::\\d+)?");

  private static final Pattern TOML_URL =
      Pattern.compile("^\\s*(?:url|address)\\s*=\\s*\"([^\"]+)\".*$");

  ProxyConfigFile {
    targets = List.copyOf(targets);
  }

  /** Empty for every other file. */
  static Optional<ProxyConfigFile> read(SourceFile file) {
    String name = file.name().toLowerCase(Locale.ROOT);
    Optional<ProxyConfigFile> found = Optional.empty();
    if (name.equals("caddyfile") || name.endsWith(".caddy") || name.endsWith(".caddyfile")) {
      found = of(file, "caddy", lines(file, CADDY, true));
    } else if (name.endsWith(".yml") || name.endsWith(".yaml")) {
      found = yaml(file);
    } else if (name.endsWith(".toml")) {
      boolean traefik = contains(file, "loadBalancer") || contains(file, "[backends");
      found = traefik ? of(file, "traefik", lines(file, TOML_URL, false)) : found;
    } else if (name.endsWith(".conf") || name.endsWith(".cfg") || isSite(file)) {
      String text = file.text().orElse("");
      if (HTTPD.matcher(text).find()) {
        found = of(file, "httpd", LineBasedProxyConfiguration.ofHttpd(file));
      } else if (NGINX.matcher(text).find()) {
        found = of(file, "nginx", NginxConfiguration.read(file));
      } else if (HAPROXY.matcher(text).find()) {
        found = of(file, "haproxy", LineBasedProxyConfiguration.ofHaproxy(file));
      }
    }
    return found.filter(proxy -> !proxy.targets().isEmpty());
  }

  private static boolean isSite(SourceFile file) {
    return file.folder().endsWith("sites-available") || file.folder().endsWith("sites-enabled");
  }

  private static boolean contains(SourceFile file, String word) {
    return file.text().filter(text -> text.contains(word)).isPresent();
  }

  private static Optional<ProxyConfigFile> of(
      SourceFile file, String technology, List<Endpoint> targets) {
    return Optional.of(new ProxyConfigFile(file.path(), technology, targets));
  }

  /** The addresses that a pattern finds in lines; several with spaces between, paths left out. */
  private static List<Endpoint> lines(SourceFile file, Pattern pattern, boolean several) {
    List<Endpoint> found = new ArrayList<>();
    int number = 0;
    for (String line : file.text().orElse("").lines().toList()) {
      number++;
      Matcher matcher = pattern.matcher(line);
      if (matcher.matches()) {
        for (String word : matcher.group(1).split(several ? "\\s+" : "\\n", -1)) {
          if (!several || CADDY_HOST.matcher(word).matches()) {
            SourceLocation at = new SourceLocation(file.path(), number, line.indexOf(word) + 1);
            found.add(new Endpoint("", word, at));
          }
        }
      }
    }
    return found;
  }

  private static Optional<ProxyConfigFile> yaml(SourceFile file) {
    if (contains(file, "socket_address")) {
      return of(file, "envoy", envoy(file));
    }
    return contains(file, "loadBalancer") ? of(file, "traefik", traefik(file)) : Optional.empty();
  }

  /** Clusters, old and new; listeners have addresses, too, which lead nowhere. */
  private static List<Endpoint> envoy(SourceFile file) {
    List<Endpoint> found = new ArrayList<>();
    for (ConfigNode root : YamlReader.read(file).roots()) {
      for (ConfigNode cluster :
          root.get("static_resources.clusters").map(ConfigNode::items).orElse(List.of())) {
        addresses(cluster, found);
      }
    }
    return found;
  }

  private static void addresses(ConfigNode node, List<Endpoint> into) {
    Optional<ConfigNode> socket = node.at("socket_address");
    Optional<ConfigNode> host = socket.flatMap(address -> address.at("address"));
    if (host.isPresent() && host.get().isScalar()) {
      String port = socket.flatMap(address -> address.text("port_value")).orElse("");
      String address = host.get().written() + (port.isEmpty() ? "" : ":" + port);
      into.add(new Endpoint("", address, host.get().place()));
    }
    node.items().forEach(item -> addresses(item, into));
    node.entries().forEach(entry -> addresses(entry.value(), into));
  }

  private static List<Endpoint> traefik(SourceFile file) {
    List<Endpoint> found = new ArrayList<>();
    for (ConfigNode root : YamlReader.read(file).roots()) {
      for (String kind : List.of("http", "tcp", "udp")) {
        for (ConfigNode.Entry service :
            root.get(kind + ".services").map(ConfigNode::entries).orElse(List.of())) {
          for (ConfigNode server :
              service
                  .value()
                  .get("loadBalancer.servers")
                  .map(ConfigNode::items)
                  .orElse(List.of())) {
            server
                .at("url")
                .or(() -> server.at("address"))
                .filter(ConfigNode::isScalar)
                .ifPresent(url -> found.add(new Endpoint("", url.written(), url.place())));
          }
        }
      }
    }
    return found;
  }
}
