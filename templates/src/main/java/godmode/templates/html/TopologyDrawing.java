package godmode.templates.html;

import godmode.templates.html.Diagram.Arrow;
import godmode.templates.html.Diagram.Box;
import java.util.List;

/**
 * A laid-out topology. All lengths are in diagram units.
 *
 * @param arrows those in the foreground first
 */
public record TopologyDrawing(int width, int height, List<Shape> shapes, List<Line> arrows) {
  public TopologyDrawing {
    shapes = List.copyOf(shapes);
    arrows = List.copyOf(arrows);
  }

  /**
   * A box with its upper left corner.
   *
   * @param title the name, cut to the width of the box
   * @param detail the subtitle, such as the technology and the number of replicas
   * @param owned one line for each store inside it
   */
  public record Shape(
      Box box,
      String title,
      String detail,
      List<Owned> owned,
      int x,
      int y,
      int width,
      int height) {
    public Shape {
      owned = List.copyOf(owned);
    }

    /** The horizontal center. */
    public int middle() {
      return x + width / 2;
    }

    /** The vertical center. */
    public int centre() {
      return y + height / 2;
    }
  }

  /**
   * A line inside a box, for a store that only the box's component uses.
   *
   * @param key the element id of the store
   * @param y the vertical position of the line
   */
  public record Owned(String key, String title, int y) {}

  /** An arrow as a path of SVG. */
  public record Line(Arrow arrow, String path) {}
}
