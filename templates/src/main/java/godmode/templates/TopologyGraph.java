package godmode.templates;

import godmode.core.evidence.Component;
import godmode.core.evidence.Connection;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.Topology;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The drawable graph of a topology. In a large system, a store with a single user is drawn inside
 * that user, and common connections (registration, configuration, monitoring) move to the
 * background, so that forty services stay readable.
 *
 * @param boxes in the order of the topology
 * @param arrows one for each pair of boxes and layer
 * @param isLarge whether something had to be hidden
 */
public record TopologyGraph(List<Box> boxes, List<Arrow> arrows, boolean isLarge) {
  /** Above this many components, a diagram must omit details. */
  public static final int LARGE = 16;

  private static final Set<ConnectionKind> BACKGROUND =
      EnumSet.of(
          ConnectionKind.ADMIN,
          ConnectionKind.CONFIG,
          ConnectionKind.DISCOVERY,
          ConnectionKind.LOG,
          ConnectionKind.METRICS,
          ConnectionKind.TRACE);

  public TopologyGraph {
    boxes = List.copyOf(boxes);
    arrows = List.copyOf(arrows);
  }

  /**
   * A component, and the stores that only it uses.
   *
   * @param owned drawn inside its box, sorted as in the topology
   */
  public record Box(Component component, List<Component> owned) {
    public Box {
      owned = List.copyOf(owned);
    }

    /** The id of the component that the box is about. */
    public String id() {
      return component.id();
    }
  }

  /**
   * The connections from one box to another.
   *
   * @param background whether it is a connection that most components share
   */
  public record Arrow(
      String source, String target, List<Connection> connections, boolean background) {
    public Arrow {
      connections = List.copyOf(connections);
    }

    /** Whether the caller does not wait for a response. */
    public boolean isAsynchronous() {
      return connections.stream().noneMatch(Connection::isSynchronous);
    }

    /** Whether data is copied along it. */
    public boolean isReplicating() {
      return connections.stream().anyMatch(c -> c.kind() == ConnectionKind.REPLICATION);
    }
  }

  public static TopologyGraph of(Topology topology) {
    boolean isLarge = topology.components().size() > LARGE;
    List<Connection> drawableConnections =
        topology.connections().stream()
            .filter(c -> topology.component(c.source()).isPresent())
            .filter(c -> topology.component(c.target()).isPresent())
            .filter(c -> !c.source().equals(c.target()))
            .toList();
    Map<String, String> owners = isLarge ? owners(topology, drawableConnections) : Map.of();
    return new TopologyGraph(
        boxes(topology, owners), arrows(drawableConnections, owners, isLarge), isLarge);
  }

  /**
   * The owner of each store with exactly one user. A store that calls something needs its own box.
   */
  private static Map<String, String> owners(Topology topology, List<Connection> connections) {
    Map<String, Set<String>> usersByTarget = new LinkedHashMap<>();
    Set<String> callers = new HashSet<>();
    for (Connection connection : connections) {
      callers.add(connection.source());
      if (!BACKGROUND.contains(connection.kind())) {
        usersByTarget
            .computeIfAbsent(connection.target(), unused -> new LinkedHashSet<>())
            .add(connection.source());
      }
    }
    Map<String, String> owners = new LinkedHashMap<>();
    for (Component component : topology.components()) {
      Set<String> users = usersByTarget.getOrDefault(component.id(), Set.of());
      if (component.type().keepsState() && users.size() == 1 && !callers.contains(component.id())) {
        owners.put(component.id(), users.iterator().next());
      }
    }
    return owners;
  }

  private static List<Box> boxes(Topology topology, Map<String, String> owners) {
    return topology.components().stream()
        .filter(component -> !owners.containsKey(component.id()))
        .map(
            component ->
                new Box(
                    component,
                    topology.components().stream()
                        .filter(c -> component.id().equals(owners.get(c.id())))
                        .toList()))
        .toList();
  }

  private static List<Arrow> arrows(
      List<Connection> connections, Map<String, String> owners, boolean isLarge) {
    // The key holds the source box, the target box, and whether the arrow is in the background.
    Map<List<Object>, List<Connection>> connectionsByArrow = new LinkedHashMap<>();
    for (Connection connection : connections) {
      String target = connection.target();
      // A store inside the box of its owner needs no arrow from it.
      if (!connection.source().equals(owners.get(target))) {
        String targetBox = owners.getOrDefault(target, target);
        boolean isBackground = isLarge && BACKGROUND.contains(connection.kind());
        connectionsByArrow
            .computeIfAbsent(
                List.of(connection.source(), targetBox, isBackground), k -> new ArrayList<>())
            .add(connection);
      }
    }
    List<Arrow> arrows = new ArrayList<>();
    connectionsByArrow.forEach(
        (key, arrowConnections) ->
            arrows.add(
                new Arrow(
                    arrowConnections.get(0).source(),
                    String.valueOf(key.get(1)),
                    arrowConnections,
                    key.contains(true))));
    return arrows;
  }
}
