package godmode.core.evidence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Groups applications into systems when they call each other or share a named dependency. A shared
 * {@code localhost} does not count unless they run together, because it is a different machine for
 * each.
 */
public final class ConnectedApplicationGroups {
  /** The connection kinds that link the parts of one system. */
  private static final Set<ConnectionKind> TELLING =
      EnumSet.of(
          ConnectionKind.CALL,
          ConnectionKind.ROUTE,
          ConnectionKind.DATA,
          ConnectionKind.PUBLISH,
          ConnectionKind.CONSUME,
          ConnectionKind.DISCOVERY,
          ConnectionKind.CONFIG,
          ConnectionKind.AUTH,
          ConnectionKind.COORDINATION,
          ConnectionKind.DEPENDENCY);

  private final Map<String, String> roots = new HashMap<>();

  /**
   * Adds a connection.
   *
   * @param named whether the address identifies the target
   * @param target the type of the called component
   */
  public void add(
      String from, String to, ConnectionKind kind, boolean named, ComponentType target) {
    if (named && TELLING.contains(kind) && target != ComponentType.EXTERNAL_SERVICE) {
      roots.put(root(from), root(to));
    }
  }

  private String root(String id) {
    String root = id;
    for (String up = roots.get(root); up != null && !up.equals(root); up = roots.get(root)) {
      root = up;
    }
    for (String at = id; at != null && !at.equals(root); ) { // path compression
      at = roots.put(at, root);
    }
    return root;
  }

  /** The largest subset that is certainly in one system, sorted. */
  public List<String> largestSystem(Collection<String> ids) {
    Map<String, List<String>> groups = new TreeMap<>();
    for (String id : new TreeSet<>(ids)) {
      groups.computeIfAbsent(root(id), unused -> new ArrayList<>()).add(id);
    }
    List<String> most = List.of();
    for (List<String> group : groups.values()) {
      most = group.size() > most.size() ? group : most;
    }
    return List.copyOf(most);
  }
}
