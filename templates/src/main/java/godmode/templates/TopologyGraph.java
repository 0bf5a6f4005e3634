package godmode.templates;

import godmode.core.assembly.evidence.Component;
import godmode.core.assembly.evidence.Connection;
import godmode.core.assembly.evidence.ConnectionKind;
import godmode.core.assembly.evidence.Topology;
import godmode.core.facts.vocabulary.Grouping;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
   * @param source the id of the box at which the arrow starts
   * @param target the id of the box at which it ends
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
        // An arrow needs two different components that are both in the diagram.
        topology.connections().stream()
            .filter(c -> topology.component(c.source()).isPresent())
            .filter(c -> topology.component(c.target()).isPresent())
            .filter(c -> !c.source().equals(c.target()))
            .toList();
    Map<String, String> ownerIdsByStore =
        isLarge ? owners(topology, drawableConnections) : Map.of();
    return new TopologyGraph(
        boxes(topology, ownerIdsByStore),
        arrows(drawableConnections, ownerIdsByStore, isLarge),
        isLarge);
  }

  /**
   * The owner of each store with exactly one user. A store that calls something needs its own box.
   */
  private static Map<String, String> owners(Topology topology, List<Connection> connections) {
    Map<String, Set<String>> usersByTarget = new LinkedHashMap<>();
    Set<String> callers = new HashSet<>();
    for (Connection connection : connections) {
      callers.add(connection.source());
      // Monitoring or administering a store does not make a component its user.
      if (!BACKGROUND.contains(connection.kind())) {
        usersByTarget
            .computeIfAbsent(connection.target(), unused -> new LinkedHashSet<>())
            .add(connection.source());
      }
    }
    Map<String, String> ownerIdsByStore = new LinkedHashMap<>();
    for (Component component : topology.components()) {
      Set<String> users = usersByTarget.getOrDefault(component.id(), Set.of());
      if (component.type().keepsState() && users.size() == 1 && !callers.contains(component.id())) {
        ownerIdsByStore.put(component.id(), users.iterator().next());
      }
    }
    return ownerIdsByStore;
  }

  private static List<Box> boxes(Topology topology, Map<String, String> ownerIdsByStore) {
    return topology.components().stream()
        .filter(component -> !ownerIdsByStore.containsKey(component.id()))
        .map(
            component ->
                new Box(
                    component,
                    topology.components().stream()
                        .filter(c -> component.id().equals(ownerIdsByStore.get(c.id())))
                        .toList()))
        .toList();
  }

  private static List<Arrow> arrows(
      List<Connection> connections, Map<String, String> ownerIdsByStore, boolean isLarge) {
    Function<Connection, String> boxOf =
        it -> ownerIdsByStore.getOrDefault(it.target(), it.target());
    Predicate<Connection> isBackground = it -> isLarge && BACKGROUND.contains(it.kind());
    // A store inside the box of its owner needs no arrow from it.
    Stream<Connection> drawn =
        connections.stream().filter(it -> !it.source().equals(ownerIdsByStore.get(it.target())));
    return Grouping.by(drawn, it -> List.of(it.source(), boxOf.apply(it), isBackground.test(it)))
        .map(
            it ->
                new Arrow(
                    it.get(0).source(), boxOf.apply(it.get(0)), it, isBackground.test(it.get(0))))
        .toList();
  }
}
