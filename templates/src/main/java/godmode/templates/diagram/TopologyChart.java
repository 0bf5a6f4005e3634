package godmode.templates.diagram;

import godmode.core.evidence.Component;
import godmode.core.evidence.Connection;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.Topology;
import godmode.core.vocabulary.SharedPhrases;
import godmode.templates.ComponentGroup;
import godmode.templates.UntrustedTextEscaper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Draws the topology as a Mermaid flowchart. Solid arrows are synchronous, dotted ones
 * asynchronous, and thick ones show replication. Ids are generated, so that names from the
 * repository cannot inject syntax.
 */
public final class TopologyChart {
  /** Above this many components they are drawn in groups. */
  private static final int GROUPED_FROM = 12;

  private static final int MANY = 4;

  /** Mermaid's default limit on the length of a diagram. */
  private static final int TEXT_MAX = 50_000;

  private TopologyChart() {}

  /** The chart; of a system too large for Mermaid, the one that shows only its parts. */
  public static String of(Topology topology) {
    String whole = whole(topology);
    long arrows = whole.lines().filter(line -> line.contains("|\"")).count();
    return arrows > Flowchart.ARROWS_MAX || whole.length() > TEXT_MAX
        ? ContainerView.of(topology).get(0).diagram()
        : whole;
  }

  private static String whole(Topology topology) {
    StringBuilder out = new StringBuilder("flowchart LR\n");
    Map<String, String> ids = new LinkedHashMap<>();
    for (Component component : topology.components()) {
      ids.put(component.id(), "n" + (ids.size() + 1));
    }
    boolean large = ids.size() > GROUPED_FROM;
    if (large) {
      groups(topology.components(), ids, out);
    } else {
      nodes(topology.components(), ids, out);
    }
    edges(topology.connections(), ids, large, out);
    return out.toString();
  }

  private static void nodes(
      List<Component> components, Map<String, String> ids, StringBuilder out) {
    components.forEach(
        part -> out.append("  ").append(ids.get(part.id())).append(node(part)).append('\n'));
  }

  private static void groups(
      List<Component> components, Map<String, String> ids, StringBuilder out) {
    int group = 0;
    for (ComponentGroup role : ComponentGroup.values()) {
      List<Component> parts =
          components.stream().filter(c -> ComponentGroup.of(c.type()) == role).toList();
      if (!parts.isEmpty()) {
        group++;
        out.append("  subgraph g").append(group);
        out.append("[\"").append(role.title()).append("\"]\n");
        nodes(parts, ids, out);
        out.append("  end\n");
      }
    }
  }

  /** In a large diagram, a connection that many components share is one arrow from all of them. */
  private static void edges(
      List<Connection> connections, Map<String, String> ids, boolean large, StringBuilder out) {
    Map<String, List<Connection>> alike = new LinkedHashMap<>();
    for (Connection connection : connections) {
      if (ids.containsKey(connection.source()) && ids.containsKey(connection.target())) {
        alike
            .computeIfAbsent(
                ids.getOrDefault(connection.target(), "") + label(connection),
                key -> new ArrayList<>())
            .add(connection);
      }
    }
    int folded = 0;
    for (List<Connection> same : alike.values()) {
      if (large && same.size() >= MANY) {
        folded++;
        String all = "m" + folded + "([\"" + same.size() + " components\"])";
        edge(all, same.get(0), ids, out);
      } else {
        same.forEach(
            connection -> edge(ids.getOrDefault(connection.source(), ""), connection, ids, out));
      }
    }
  }

  private static void edge(
      String source, Connection connection, Map<String, String> ids, StringBuilder out) {
    out.append("  ").append(source).append(' ').append(arrow(connection));
    out.append("|\"").append(label(connection)).append("\"| ");
    out.append(ids.get(connection.target())).append('\n');
  }

  private static String node(Component component) {
    return NodeShape.of(component.type())
        .around(
            UntrustedTextEscaper.mermaid(SharedPhrases.component(component.id()))
                + detail(component));
  }

  private static String detail(Component component) {
    String technology =
        component.technology().map(id -> "<br/>" + UntrustedTextEscaper.mermaid(id)).orElse("");
    return technology
        + component.replicas().value().filter(n -> n > 1).map(n -> " ×" + n).orElse("");
  }

  private static String arrow(Connection connection) {
    if (connection.kind() == ConnectionKind.REPLICATION) {
      return "==>";
    }
    return connection.isSynchronous() ? "-->" : "-.->";
  }

  private static String label(Connection connection) {
    String kind = connection.kind().word();
    return connection.protocol().isEmpty()
        ? kind
        : kind + " " + UntrustedTextEscaper.mermaid(connection.protocol());
  }
}
