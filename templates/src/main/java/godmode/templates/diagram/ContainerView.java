package godmode.templates.diagram;

import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.Topology;
import godmode.templates.TopologyGraph;
import godmode.templates.TopologyGraph.Arrow;
import godmode.templates.TopologyGraph.Box;
import godmode.templates.ValueFormat;
import godmode.templates.diagram.Flowchart.Line;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Draws components and their dependencies like a C4 container view. A small system is one diagram.
 * A larger one gets an overview of its parts, and a diagram of each part with its neighbors.
 */
public final class ContainerView {
  private static final int ARROWS_MAX = 40;

  private static final int NAMED_MAX = 2;

  /** The types that only monitor or administer other components. */
  private static final Set<ComponentType> ASIDE =
      EnumSet.of(
          ComponentType.TRACING,
          ComponentType.METRICS,
          ComponentType.DASHBOARD,
          ComponentType.LOGGING,
          ComponentType.ADMIN);

  /** The prefix of a part's key, which no component name has. */
  private static final String PART = "\u0000part ";

  private final Topology topology;
  private final TopologyGraph graph;
  private final List<GraphPartitioner.Part> parts;
  private final Map<String, Integer> partOf = new LinkedHashMap<>();

  private ContainerView(Topology topology) {
    this.topology = topology;
    this.graph = drawn(TopologyGraph.of(topology));
    boolean fits =
        graph.boxes().size() <= TopologyGraph.LARGE && graph.arrows().size() <= ARROWS_MAX;
    this.parts = fits ? List.of() : GraphPartitioner.of(graph);
    for (int i = 0; i < parts.size(); i++) {
      int at = i;
      parts.get(i).ids().forEach(id -> partOf.put(id, at));
    }
  }

  /**
   * The graph to draw, with messages flowing from a broker to its consumers. A large system shows
   * only the components that take part in its work and, if these are too many, only the connected
   * ones. Start order is drawn only if nothing better is known about one of its ends.
   */
  private static TopologyGraph drawn(TopologyGraph all) {
    Set<String> aside =
        all.boxes().stream()
            .filter(box -> all.isLarge() && ASIDE.contains(box.component().type()))
            .map(Box::id)
            .collect(Collectors.toSet());
    List<Arrow> near =
        all.arrows().stream()
            .filter(arrow -> !arrow.background())
            .filter(arrow -> !aside.contains(arrow.source()) && !aside.contains(arrow.target()))
            .toList();
    Set<String> known = ends(near.stream().filter(ContainerView::isWork).toList());
    List<Arrow> arrows =
        near.stream()
            .filter(
                arrow ->
                    !all.isLarge()
                        || !isStartOrder(arrow)
                        || !known.contains(arrow.source())
                        || !known.contains(arrow.target()))
            .map(ContainerView::flowing)
            .toList();
    Set<String> ends = ends(arrows);
    List<Box> boxes = all.boxes().stream().filter(box -> !aside.contains(box.id())).toList();
    boolean roomy = boxes.size() <= TopologyGraph.LARGE;
    return new TopologyGraph(
        boxes.stream().filter(box -> roomy || ends.contains(box.id())).toList(),
        arrows,
        all.isLarge());
  }

  private static Set<String> ends(List<Arrow> arrows) {
    Set<String> ends = new HashSet<>();
    arrows.forEach(arrow -> ends.addAll(List.of(arrow.source(), arrow.target())));
    return ends;
  }

  /** Whether it shows what a component does for another one. */
  private static boolean isWork(Arrow arrow) {
    return arrow.connections().stream()
        .anyMatch(c -> c.kind() != ConnectionKind.DEPENDENCY && c.kind() != ConnectionKind.USER);
  }

  private static boolean isStartOrder(Arrow arrow) {
    return arrow.connections().stream().allMatch(c -> c.kind() == ConnectionKind.DEPENDENCY);
  }

  private static Arrow flowing(Arrow arrow) {
    return arrow.connections().stream().allMatch(c -> c.kind() == ConnectionKind.CONSUME)
        ? new Arrow(
            /* source= */ arrow.target(), /* target= */ arrow.source(), arrow.connections(), false)
        : arrow;
  }

  /**
   * A picture.
   *
   * @param title what it shows; empty for the whole system
   */
  public record Diagram(String title, String diagram) {
    /** Whether there is something to see. */
    public boolean hasNodes() {
      return diagram.contains("  n1");
    }

    /** Whether it has arrows that nobody waits for. */
    public boolean isAsynchronous() {
      return diagram.contains(" -.->");
    }
  }

  /** The pictures, the one of the whole system first. */
  public static List<Diagram> of(Topology topology) {
    ContainerView view = new ContainerView(topology);
    if (view.parts.size() < 2) {
      return List.of(view.whole());
    }
    List<Diagram> pictures = new ArrayList<>();
    pictures.add(view.overview());
    for (int i = 0; i < view.parts.size(); i++) {
      if (view.parts.get(i).ids().size() > 1) {
        pictures.add(view.focus(i));
      }
    }
    return pictures;
  }

  private Diagram whole() {
    Flowchart chart = new Flowchart("LR");
    graph.boxes().forEach(box -> node(chart, box));
    for (Arrow arrow : graph.arrows()) {
      chart.edge(
          arrow.source(), arrow.target(), line(arrow), DiagramLabels.flow(arrow.connections()));
    }
    chart.colour();
    return new Diagram("", chart.toString());
  }

  private void node(Flowchart chart, Box box) {
    chart.node(
        box.id(), NodeShape.of(box.component().type()), DiagramLabels.container(box, topology));
  }

  private static Line line(Arrow arrow) {
    if (arrow.isReplicating()) {
      return Line.COPIES;
    }
    return arrow.isAsynchronous() ? Line.GOES_ON : Line.WAITS;
  }

  /** Where an arrow ends in the picture of the parts: a part, a user, or nowhere. */
  private String place(String id) {
    Integer part = partOf.get(id);
    if (part != null) {
      return PART + part;
    }
    return isUser(id) ? id : "";
  }

  private boolean isUser(String id) {
    return topology
        .component(id)
        .filter(component -> component.type() == ComponentType.USER)
        .isPresent();
  }

  private Diagram overview() {
    Flowchart chart = new Flowchart("LR");
    graph.boxes().stream().filter(box -> isUser(box.id())).forEach(box -> node(chart, box));
    for (int i = 0; i < parts.size(); i++) {
      GraphPartitioner.Part part = parts.get(i);
      chart.node(
          PART + i,
          part.ids().size() == 1 ? shape(part.centre()) : NodeShape.BOX,
          List.of(
              part.title(),
              part.ids().size() == 1 ? "" : ValueFormat.count(part.ids().size(), "component")));
    }
    Map<List<String>, Set<Arrow>> between = new LinkedHashMap<>();
    for (Arrow arrow : graph.arrows()) {
      String from = place(arrow.source());
      String to = place(arrow.target());
      if (!from.isEmpty() && !to.isEmpty() && !from.equals(to)) {
        between.computeIfAbsent(List.of(from, to), k -> new LinkedHashSet<>()).add(arrow);
      }
    }
    between.forEach((ends, same) -> chart.edge(ends.get(0), ends.get(1), line(same), count(same)));
    chart.colour();
    return new Diagram("", chart.toString());
  }

  private NodeShape shape(String id) {
    return topology.component(id).map(c -> NodeShape.of(c.type())).orElse(NodeShape.BOX);
  }

  private static Line line(Set<Arrow> same) {
    return same.stream().allMatch(Arrow::isAsynchronous) ? Line.GOES_ON : Line.WAITS;
  }

  private static String count(Set<Arrow> same) {
    return same.size() == 1 ? "" : String.valueOf(same.size());
  }

  /** One part in full, plus the components of other parts that it connects to, grouped by part. */
  private Diagram focus(int index) {
    GraphPartitioner.Part part = parts.get(index);
    Flowchart chart = new Flowchart("LR");
    chart.open(part.title());
    graph.boxes().stream()
        .filter(box -> part.ids().contains(box.id()))
        .forEach(box -> node(chart, box));
    chart.close();
    Map<String, List<String>> outside = new TreeMap<>();
    for (Arrow arrow : graph.arrows()) {
      note(outside, index, arrow.source(), arrow.target());
      note(outside, index, arrow.target(), arrow.source());
    }
    outside.forEach(
        (key, names) -> chart.node(key, NodeShape.ROUND, List.of(title(key), which(names))));
    Map<List<String>, Set<Arrow>> drawn = new LinkedHashMap<>();
    for (Arrow arrow : graph.arrows()) {
      String from = end(index, arrow.source());
      String to = end(index, arrow.target());
      if (chart.has(from) && chart.has(to) && touches(part, arrow)) {
        drawn.computeIfAbsent(List.of(from, to), k -> new LinkedHashSet<>()).add(arrow);
      }
    }
    drawn.forEach((ends, same) -> chart.edge(ends.get(0), ends.get(1), line(same), count(same)));
    chart.colour();
    return new Diagram(part.title(), chart.toString());
  }

  private static String which(List<String> names) {
    return names.size() <= NAMED_MAX
        ? String.join(", ", names)
        : ValueFormat.count(names.size(), "component");
  }

  private static boolean touches(GraphPartitioner.Part part, Arrow arrow) {
    return part.ids().contains(arrow.source()) || part.ids().contains(arrow.target());
  }

  private String end(int index, String id) {
    return parts.get(index).ids().contains(id) ? id : place(id);
  }

  private void note(Map<String, List<String>> outside, int index, String inside, String other) {
    String key = end(index, other);
    if (parts.get(index).ids().contains(inside)
        && !parts.get(index).ids().contains(other)
        && !key.isEmpty()) {
      List<String> names = outside.computeIfAbsent(key, k -> new ArrayList<>());
      if (!names.contains(other)) {
        names.add(other);
      }
    }
  }

  private String title(String key) {
    return key.startsWith(PART)
        ? parts.get(Integer.parseInt(key.substring(PART.length()))).title()
        : "";
  }
}
