package godmode.templates.html;

import godmode.templates.UntrustedTextEscaper;
import godmode.templates.html.Diagram.Arrow;
import godmode.templates.html.Diagram.Box;
import godmode.templates.html.TopologyDrawing.Line;
import godmode.templates.html.TopologyDrawing.Owned;
import godmode.templates.html.TopologyDrawing.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.elk.alg.layered.options.LayeredMetaDataProvider;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.core.RecursiveGraphLayoutEngine;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.util.NullElkProgressMonitor;
import org.eclipse.elk.graph.ElkBendPoint;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkEdgeSection;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/**
 * Places a topology in layers from left to right, callers before what they call, with the layered
 * algorithm of the Eclipse Layout Kernel. The same topology gives the same picture.
 */
final class TopologyLayout {
  private static final int NAME_MAX = 30;
  private static final double NAME_CHARACTER_WIDTH = 7.4;
  private static final double DETAIL_CHARACTER_WIDTH = 6.2;
  private static final int PADDING = 14;
  private static final int HEADER_HEIGHT = 42;
  private static final int LINE_HEIGHT = 18;
  private static final int MARGIN = 16;
  private static final int CORNER_RADIUS = 6;

  private static final int TEXT_WIDTH_MIN = 60;

  private static final int ROW_WIDTH_MIN = 900;

  private final Diagram graph;
  private final Map<String, ElkNode> nodes = new LinkedHashMap<>();
  private final Map<Arrow, ElkEdge> edges = new LinkedHashMap<>();

  private TopologyLayout(Diagram graph) {
    this.graph = graph;
  }

  static TopologyDrawing of(Diagram graph) {
    return new TopologyLayout(graph).draw();
  }

  private TopologyDrawing draw() {
    LayoutMetaDataService.getInstance()
        .registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
    ElkNode root = ElkGraphUtil.createGraph();
    root.setProperty(LayeredOptions.DIRECTION, Direction.RIGHT);
    root.setProperty(LayeredOptions.EDGE_ROUTING, EdgeRouting.ORTHOGONAL);
    root.setProperty(LayeredOptions.SPACING_NODE_NODE, 16.0);
    root.setProperty(LayeredOptions.SPACING_EDGE_NODE_BETWEEN_LAYERS, 14.0);
    root.setProperty(LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, 44.0);
    root.setProperty(LayeredOptions.SPACING_EDGE_EDGE_BETWEEN_LAYERS, 7.0);
    root.setProperty(LayeredOptions.ASPECT_RATIO, 1.7);
    // Arrows that share an end are bundled in a large diagram.
    root.setProperty(LayeredOptions.MERGE_EDGES, graph.isLarge());
    root.setProperty(LayeredOptions.RANDOM_SEED, 1);
    Set<String> connectedKeys = connected();
    for (Box box : graph.boxes()) {
      // A node without a parent stays out of the layout, and is placed below it afterwards.
      ElkNode node = ElkGraphUtil.createNode(connectedKeys.contains(box.key()) ? root : null);
      node.setDimensions(width(box), HEADER_HEIGHT + (double) LINE_HEIGHT * box.owned().size());
      nodes.put(box.key(), node);
    }
    for (Arrow arrow : graph.arrows()) {
      ElkNode source = nodes.get(arrow.source());
      ElkNode target = nodes.get(arrow.target());
      // Background arrows, such as those of every service to a registry, must not influence the
      // layout. They are added as curves afterwards.
      if (!arrow.background() && source != null && target != null) {
        edges.put(arrow, ElkGraphUtil.createSimpleEdge(source, target));
      }
    }
    new RecursiveGraphLayoutEngine().layout(root, new NullElkProgressMonitor());
    placeBelow(root, nodes.values().stream().filter(node -> node.getParent() == null).toList());
    return toDrawing(root);
  }

  /** Returns the keys of the boxes that have an arrow other than a background arrow. */
  private Set<String> connected() {
    Set<String> ends = new HashSet<>();
    for (Arrow arrow : graph.arrows()) {
      if (!arrow.background()) {
        ends.add(arrow.source());
        ends.add(arrow.target());
      }
    }
    return ends;
  }

  /** Places the unconnected boxes in rows as wide as the rest. */
  private static void placeBelow(ElkNode root, List<ElkNode> unconnected) {
    double width = Math.max(root.getWidth(), ROW_WIDTH_MIN);
    double x = MARGIN;
    double y = root.getHeight();
    double right = 0;
    double bottom = y;
    for (ElkNode node : unconnected) {
      // A box that does not fit starts a new row, unless it is the first of its row.
      if (x > MARGIN && x + node.getWidth() > width) {
        x = MARGIN;
        y = bottom + MARGIN;
      }
      node.setLocation(x, y);
      x += node.getWidth() + MARGIN;
      right = Math.max(right, x);
      bottom = Math.max(bottom, y + node.getHeight());
    }
    root.setDimensions(Math.max(root.getWidth(), right), bottom);
  }

  private TopologyDrawing toDrawing(ElkNode root) {
    Map<String, Shape> shapes = new LinkedHashMap<>();
    for (Box box : graph.boxes()) {
      ElkNode node = nodes.get(box.key());
      if (node != null) {
        shapes.put(box.key(), shape(box, node));
      }
    }
    List<Line> lines = new ArrayList<>();
    edges.forEach((arrow, edge) -> lines.add(new Line(arrow, path(edge))));
    for (Arrow arrow : graph.arrows()) {
      Shape source = shapes.get(arrow.source());
      Shape target = shapes.get(arrow.target());
      if (arrow.background() && source != null && target != null) {
        lines.add(new Line(arrow, curve(source, target)));
      }
    }
    return new TopologyDrawing(
        rounded(root.getWidth()) + 2 * MARGIN,
        rounded(root.getHeight()) + 2 * MARGIN,
        List.copyOf(shapes.values()),
        lines);
  }

  private static Shape shape(Box box, ElkNode node) {
    int x = rounded(node.getX()) + MARGIN;
    int y = rounded(node.getY()) + MARGIN;
    List<Owned> owned = new ArrayList<>();
    for (Box store : box.owned()) {
      owned.add(
          new Owned(store.key(), title(store), y + HEADER_HEIGHT + LINE_HEIGHT * owned.size()));
    }
    return new Shape(
        box,
        title(box),
        detail(box),
        owned,
        x,
        y,
        rounded(node.getWidth()),
        rounded(node.getHeight()));
  }

  private static double width(Box box) {
    double widest =
        Math.max(
            NAME_CHARACTER_WIDTH * columns(title(box)),
            DETAIL_CHARACTER_WIDTH * columns(detail(box)));
    for (Box store : box.owned()) {
      widest = Math.max(widest, DETAIL_CHARACTER_WIDTH * columns(title(store)) + 2 * PADDING);
    }
    return Math.ceil(Math.max(widest, TEXT_WIDTH_MIN) + 2 * PADDING);
  }

  private static String title(Box box) {
    return UntrustedTextEscaper.clipped(box.name(), NAME_MAX);
  }

  private static String detail(Box box) {
    return UntrustedTextEscaper.clipped(box.detail(), NAME_MAX);
  }

  /**
   * The width of a text in columns. From U+1100 on (East Asian scripts, emoji), letters take two.
   */
  private static int columns(String text) {
    return text.codePoints().map(c -> c < 0x1100 ? 1 : 2).sum();
  }

  private static String path(ElkEdge edge) {
    List<double[]> points = new ArrayList<>();
    for (ElkEdgeSection section : edge.getSections()) {
      points.add(new double[] {section.getStartX(), section.getStartY()});
      for (ElkBendPoint bend : section.getBendPoints()) {
        points.add(new double[] {bend.getX(), bend.getY()});
      }
      points.add(new double[] {section.getEndX(), section.getEndY()});
    }
    return roundedPath(points);
  }

  /** The SVG path through points, each given as x and y, with rounded corners. */
  private static String roundedPath(List<double[]> points) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < points.size(); i++) {
      double[] point = points.get(i);
      if (i == 0) {
        path.append('M').append(coordinates(point));
      } else if (i == points.size() - 1) {
        path.append('L').append(coordinates(point));
      } else {
        // A line that stops short of the corner, and then a quadratic curve around it.
        path.append('L').append(coordinates(towards(point, points.get(i - 1))));
        path.append('Q').append(coordinates(point)).append(' ');
        path.append(coordinates(towards(point, points.get(i + 1))));
      }
    }
    return path.toString();
  }

  /** The point one corner radius from {@code from} towards {@code to}, but at most halfway. */
  private static double[] towards(double[] from, double[] to) {
    double length = Math.hypot(to[0] - from[0], to[1] - from[1]);
    double fraction = length == 0 ? 0 : Math.min(CORNER_RADIUS, length / 2) / length;
    return new double[] {
      from[0] + (to[0] - from[0]) * fraction, from[1] + (to[1] - from[1]) * fraction
    };
  }

  private static String coordinates(double[] point) {
    return rounded(point[0] + MARGIN) + " " + rounded(point[1] + MARGIN);
  }

  /** A curve from side to side, or between top and bottom if both boxes are in one column. */
  private static String curve(Shape source, Shape target) {
    if (Math.abs(source.middle() - target.middle()) < source.width()) {
      int fromY = source.y() < target.y() ? source.y() + source.height() : source.y();
      int toY = source.y() < target.y() ? target.y() : target.y() + target.height();
      int halfwayY = (fromY + toY) / 2;
      return cubic(
          source.middle(),
          fromY,
          source.middle(),
          halfwayY,
          target.middle(),
          halfwayY,
          target.middle(),
          toY);
    }
    boolean isLeftToRight = source.middle() < target.middle();
    int fromX = isLeftToRight ? source.x() + source.width() : source.x();
    int toX = isLeftToRight ? target.x() : target.x() + target.width();
    int halfwayX = (fromX + toX) / 2;
    return cubic(
        fromX,
        source.centre(),
        halfwayX,
        source.centre(),
        halfwayX,
        target.centre(),
        toX,
        target.centre());
  }

  /** An SVG Bézier curve from the x and y of its start, its two control points and its end. */
  private static String cubic(int... xy) {
    return "M" + xy[0] + " " + xy[1] + "C" + xy[2] + " " + xy[3] + " " + xy[4] + " " + xy[5] + " "
        + xy[6] + " " + xy[7];
  }

  private static int rounded(double length) {
    return (int) Math.round(length);
  }
}
