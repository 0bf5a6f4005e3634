package godmode.detectors.server.role;

import godmode.core.catalog.Technology;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Infers the product of a custom image from names. A name that matches a technology is a weak sign;
 * one with a client word, such as {@code redis-exporter}, is a sign against it.
 */
public final class ProductFromNames {
  private static final Set<String> CLIENTS =
      Set.of(
          "admin",
          "agent",
          "api",
          "app",
          "backup",
          "client",
          "commander",
          "connect",
          "console",
          "consumer",
          "dashboard",
          "explorer",
          "express",
          "exporter",
          "gateway",
          "gui",
          "init",
          "insight",
          "job",
          "manager",
          "migration",
          "monitor",
          "operator",
          "producer",
          "proxy",
          "router",
          "scheduler",
          "service",
          "sink",
          "source",
          "sync",
          "toolbox",
          "toolset",
          "tools",
          "ui",
          "viewer",
          "web",
          "worker");

  /** Clients sign in with these, too, and often get them from the same file as the server. */
  private static final Pattern SHARED_WITH_CLIENTS =
      Pattern.compile(
          "(?i).*(USER|USERNAME|PASSWORD|PASS|SECRET|TOKEN|KEY|COOKIE|DATABASE|DB|NAME|VHOST|HOST"
              + "|PORT|URL|REGION|BUCKETS?)(_FILE)?");

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[-_./]+");

  private static final Map<String, List<String>> SPELLINGS =
      Map.of(
          "mongodb", List.of("mongo", "mongodb"),
          "postgresql", List.of("postgres", "postgresql", "pg"),
          "rabbitmq", List.of("rabbit", "rabbitmq"),
          "elasticsearch", List.of("elastic", "elasticsearch"),
          "zookeeper", List.of("zk", "zoo", "zookeeper"));

  private ProductFromNames() {}

  /** The words of a name: {@code orders_db-2} is orders, db and 2. */
  public static List<String> words(String name) {
    return List.of(BETWEEN_WORDS.split(name.toLowerCase(Locale.ROOT), -1));
  }

  /** Whether a name speaks of what uses, shows or prepares a server. */
  public static boolean isClient(String name) {
    return words(name).stream().anyMatch(CLIENTS::contains);
  }

  /** Whether a name speaks of programs that people run by hand. */
  public static boolean isToolbox(String name) {
    return words(name).stream().anyMatch(word -> word.matches("tool(s|box|set)"));
  }

  /** Whether a name has the technology in it, in one of the usual spellings. */
  public static boolean isNamedAfter(String name, Technology technology) {
    return words(name).stream().anyMatch(word -> isNameOf(word, technology));
  }

  /** Whether a variable tells a client where a server is: {@code APP_POSTGRES_HOST}. */
  public static boolean isAddressOf(String variable, Technology technology) {
    List<String> words = words(variable);
    int last = words.size() - 1;
    return last > 0
        && words.get(last).matches("host|url|uri")
        && isNameOf(words.get(last - 1), technology);
  }

  private static boolean isNameOf(String word, Technology technology) {
    String id = technology.id();
    return SPELLINGS.getOrDefault(id, List.of(id)).stream()
        .anyMatch(
            name ->
                word.startsWith(name)
                    && word.chars().skip(name.length()).allMatch(Character::isDigit));
  }

  /**
   * Whether a variable of a server tells nothing of who is given it: credentials and names, which
   * its clients need as well.
   */
  public static boolean isSharedWithClients(String variable) {
    return SHARED_WITH_CLIENTS.matcher(variable).matches();
  }
}
