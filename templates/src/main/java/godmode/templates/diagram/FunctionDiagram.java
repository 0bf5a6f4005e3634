package godmode.templates.diagram;

import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Edge;
import godmode.core.dependency.MessagePath;
import godmode.core.dependency.SystemFunction;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Attributes;
import godmode.core.function.ComponentNeed;
import godmode.core.function.FunctionBehavior;
import godmode.core.vocabulary.EdgeType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the components that the functions of a deployment need, and who uses what. */
public final class FunctionDiagram {
  /** With more, a store is drawn inside its only user, and the farthest components are left out. */
  private static final int NODES_MAX = 12;

  private static final String USERS = "\0users";

  /** With more, an arrow that rests only on an address is left out if others reach its target. */
  private static final int ARROWS_MAX = 16;

  private record Arrow(String from, String to, Flowchart.Line line, boolean certain) {
    Arrow(String from, String to, Flowchart.Line line) {
      this(from, to, line, true);
    }
  }

  private final Design design;
  private final DependencyGraph graph;
  private final List<FunctionBehavior> functions;

  private FunctionDiagram(Design design) {
    this.design = design;
    this.graph = DependencyGraph.of(design);
    this.functions = FunctionBehavior.allOf(design);
  }

  /** The Mermaid text; empty if no two components are connected. */
  public static String of(Design design) {
    return new FunctionDiagram(design).draw();
  }

  private String draw() {
    List<String> needed =
        functions.stream()
            .flatMap(it -> it.needs().stream())
            .sorted(Comparator.comparingInt(it -> it.step().path().size()))
            .map(ComponentNeed::component)
            .filter(it -> !type(it).observes())
            .distinct()
            .toList();
    List<Arrow> arrows = arrows(needed);
    if (arrows.stream().allMatch(it -> it.from().equals(USERS))) {
      return "";
    }
    Map<String, String> owners = needed.size() > NODES_MAX ? owners(needed, arrows) : Map.of();
    List<String> nodes = needed.stream().filter(it -> !owners.containsKey(it)).toList();
    Flowchart chart = new Flowchart("LR");
    if (arrows.stream().anyMatch(it -> it.from().equals(USERS))) {
      chart.node(USERS, NodeShape.ROUND, List.of("users"));
    }
    for (String id : nodes.subList(0, Math.min(nodes.size(), NODES_MAX))) {
      Stream<String> owned =
          needed.stream().filter(it -> id.equals(owners.get(it))).map(it -> "+ " + it);
      chart.node(id, NodeShape.of(type(id)), Stream.concat(Stream.of(label(id)), owned).toList());
    }
    if (nodes.size() > NODES_MAX) {
      chart.node("", NodeShape.ROUND, List.of(nodes.size() - NODES_MAX + " more"));
    }
    arrows.stream()
        .filter(it -> chart.has(it.from()) && chart.has(it.to()))
        .forEach(it -> chart.edge(it.from(), it.to(), it.line(), ""));
    return chart.toString();
  }

  private ComponentType type(String id) {
    return graph.node(id).map(DependencyGraph::typeOf).orElse(ComponentType.SERVICE);
  }

  private String label(String id) {
    return id
        + graph
            .node(id)
            .flatMap(it -> it.fact(Attributes.MEMBERS).value())
            .filter(members -> members > 1)
            .map(members -> " ×" + members)
            .orElse("");
  }

  /** The only user of each store that has just one. */
  private Map<String, String> owners(List<String> components, List<Arrow> arrows) {
    Map<String, String> owners = new HashMap<>();
    for (String id : components) {
      List<Arrow> own =
          arrows.stream().filter(it -> it.from().equals(id) || it.to().equals(id)).toList();
      if (type(id).keepsState()
          && own.size() == 1
          && design.service(own.get(0).from()).isPresent()) {
        owners.put(id, own.get(0).from());
      }
    }
    return owners;
  }

  /** One for each pair of components; a message says more about it than a connection. */
  private List<Arrow> arrows(List<String> components) {
    List<Arrow> messages = MessagePath.allOf(design).stream().flatMap(FunctionDiagram::of).toList();
    Set<Set<String>> byMessage =
        messages.stream().map(FunctionDiagram::ends).collect(Collectors.toSet());
    Stream<Arrow> connections =
        components.stream()
            .flatMap(it -> graph.edgesFrom(it).stream())
            .flatMap(it -> of(it).stream())
            .filter(it -> !byMessage.contains(ends(it)));
    Map<List<String>, Arrow> byPair = new LinkedHashMap<>();
    Stream.of(entries(), connections, messages.stream())
        .flatMap(it -> it)
        .filter(it -> it.from().equals(USERS) || components.contains(it.from()))
        .filter(it -> components.contains(it.to()))
        .forEach(it -> byPair.putIfAbsent(List.of(it.from(), it.to()), it));
    List<Arrow> all = List.copyOf(byPair.values());
    return all.size() <= ARROWS_MAX ? all : withoutDoubtful(all);
  }

  /** Services that share one block of settings all have each other's addresses. */
  private static List<Arrow> withoutDoubtful(List<Arrow> arrows) {
    Set<String> reached =
        arrows.stream()
            .filter(Arrow::certain)
            .map(Arrow::to)
            .collect(Collectors.toCollection(HashSet::new));
    return arrows.stream().filter(it -> it.certain() || reached.add(it.to())).toList();
  }

  private static Set<String> ends(Arrow arrow) {
    return Set.copyOf(List.of(arrow.from(), arrow.to()));
  }

  private Stream<Arrow> entries() {
    List<Arrow> arrows = new ArrayList<>();
    for (FunctionBehavior function : functions) {
      for (SystemFunction.Start start : function.function().starts()) {
        if (start.by() == SystemFunction.Cause.REQUEST) {
          String from = USERS;
          for (String next :
              Stream.concat(start.through().stream(), Stream.of(start.handler())).toList()) {
            arrows.add(new Arrow(from, next, Flowchart.Line.WAITS));
            from = next;
          }
        }
      }
    }
    return arrows.stream();
  }

  private static Stream<Arrow> of(MessagePath path) {
    return path.broker().stream()
        .flatMap(
            broker ->
                Stream.of(
                    new Arrow(path.producer(), broker.id(), Flowchart.Line.GOES_ON),
                    new Arrow(broker.id(), path.consumer(), Flowchart.Line.GOES_ON)))
        .filter(it -> !it.from().isEmpty() && !it.to().isEmpty());
  }

  /** Empty for a need at the start, and for the consumer behind a broker, which its path draws. */
  private Optional<Arrow> of(Edge edge) {
    boolean toStore = type(edge.target()).keepsState();
    if (edge.type() == EdgeType.STARTUP || (!toStore && isMessage(edge))) {
      return Optional.empty();
    }
    if (toStore && edge.type() == EdgeType.QUEUED) {
      return Optional.of(new Arrow(edge.target(), edge.source(), Flowchart.Line.GOES_ON));
    }
    boolean isMessage =
        type(edge.target()) == ComponentType.BROKER || edge.type() == EdgeType.QUEUED;
    return Optional.of(
        new Arrow(
            edge.source(),
            edge.target(),
            isMessage ? Flowchart.Line.GOES_ON : Flowchart.Line.WAITS,
            toStore || edge.type() != EdgeType.UNKNOWN));
  }

  private boolean isMessage(Edge edge) {
    return edge.type() != EdgeType.WAITS
        && MessagePath.allOf(design).stream()
            .anyMatch(
                it ->
                    it.broker().isPresent()
                        && it.producer().equals(edge.source())
                        && it.consumer().equals(edge.target()));
  }
}
