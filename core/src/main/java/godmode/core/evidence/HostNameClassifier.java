package godmode.core.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies host names by their form. */
final class HostNameClassifier {
  private static final Pattern PORT = Pattern.compile(":\\d+$");
  private static final Pattern NUMBERS = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*:.*|\\[.*]");
  private static final Pattern POD = Pattern.compile("(.+)-\\d+");
  private static final Set<String> LOOPBACK =
      Set.of("localhost", "127.0.0.1", "0.0.0.0", "::1", "[::1]", "host.docker.internal");

  /** Last labels by which {@code name.namespace} is more likely a name of the public internet. */
  private static final Set<String> PUBLIC =
      Set.of("com", "org", "net", "io", "eu", "de", "uk", "fr", "cn", "us", "edu", "gov");

  private HostNameClassifier() {}

  /** The name without its port. Generated names are unchanged. */
  static String withoutPort(String host) {
    String bare = host.strip();
    if (bare.startsWith("path:") || bare.startsWith("tech:")) {
      return bare;
    }
    return bare.indexOf(':') == bare.lastIndexOf(':') ? PORT.matcher(bare).replaceFirst("") : bare;
  }

  /** Whether it stands for the caller's own machine. */
  static boolean isLoopback(String host) {
    return LOOPBACK.contains(ScopedComponentName.fold(host));
  }

  /** Whether it is a numeric IP address. */
  static boolean isNumeric(String host) {
    return NUMBERS.matcher(host).matches();
  }

  /**
   * Whether it is a name that a cluster's own name server gives out (Kubernetes, DNS for Services
   * and Pods).
   */
  static boolean isInternal(String host) {
    String name = ScopedComponentName.fold(host);
    return name.indexOf('.') < 0
        || name.endsWith(".svc")
        || name.contains(".svc.")
        || name.endsWith(".cluster.local")
        || name.endsWith(".local")
        || (name.endsWith(".internal") && name.startsWith("host."))
        || name.startsWith("tasks.");
  }

  /** Whether it names a host of the outside world. */
  static boolean isExternal(String host) {
    return !ScopedComponentName.isMade(host)
        && !isInternal(host)
        && !isNumeric(host)
        && !isLoopback(host)
        && !host.contains("$")
        && !host.contains("{");
  }

  /**
   * The component names that an address may refer to, most literal first: {@code
   * kafka-0.kafka.shop.svc.cluster.local} gives {@code kafka-0}, then {@code kafka}.
   */
  static List<String> candidates(String host) {
    String name = ScopedComponentName.fold(host);
    List<String> candidates = new ArrayList<>();
    candidates.add(name);
    if (ScopedComponentName.isMade(name) || isNumeric(name)) {
      return candidates;
    }
    List<String> labels = List.of(name.split("\\.", -1));
    if (labels.size() > 3) {
      // A managed store is known by its name and its service: ledger.rds.amazonaws.com.
      String store = labels.get(labels.get(0).matches("master|replica|clustercfg") ? 1 : 0);
      candidates.add(
          "endpoint:"
              + store
              + "."
              + String.join(".", labels.subList(labels.size() - 3, labels.size())));
    }
    if (labels.get(0).equals("tasks")) {
      labels = labels.subList(1, labels.size());
    }
    boolean mayBeInternal =
        isInternal(name) || (labels.size() == 2 && !PUBLIC.contains(labels.get(1)));
    if (!mayBeInternal || labels.isEmpty()) {
      return candidates;
    }
    addNamespaced(candidates, labels, 0);
    add(candidates, labels.get(0));
    var pod = POD.matcher(labels.get(0));
    if (pod.matches()) {
      if (labels.size() > 1) {
        addNamespaced(candidates, labels, 1);
        add(candidates, labels.get(1));
      }
      add(candidates, pod.group(1));
    }
    return candidates;
  }

  /** Namesakes in several namespaces are called {@code db.orders} and {@code db.payments}. */
  private static void addNamespaced(List<String> candidates, List<String> labels, int at) {
    if (labels.size() > at + 2) {
      add(candidates, labels.get(at) + "." + labels.get(at + 1));
    }
  }

  private static void add(List<String> candidates, String name) {
    if (!candidates.contains(name)) {
      candidates.add(name);
    }
  }
}
