package godmode.templates.page;

import godmode.templates.diagram.FunctionDiagram;
import godmode.templates.diagram.FunctionDiagram.Arrow;
import java.util.List;
import java.util.stream.Stream;

/**
 * The arrows of the diagram as lines of the page, so that people can strike them like any other.
 */
final class Arrows {
  private final PageContext context;
  private final FunctionDiagram diagram;
  private final List<Arrow> arrows;

  Arrows(PageContext context) {
    this.context = context;
    this.diagram = new FunctionDiagram(context.design(), context.shortNames()::of);
    this.arrows = diagram.arrows();
  }

  Stream<Line> lines() {
    return arrows.stream().map(this::line);
  }

  /** Draws the arrows that remain in the section. */
  String mermaid(Section section) {
    List<LineId> kept = section.lines().stream().map(Line::id).toList();
    return diagram.mermaid(arrows.stream().filter(it -> kept.contains(id(it))).toList());
  }

  private static LineId id(Arrow arrow) {
    return LineId.Kind.ARROW.of(arrow.from(), arrow.to());
  }

  private Line line(Arrow arrow) {
    String verb =
        switch (arrow.meaning()) {
          case USES -> " uses ";
          case SENDS -> " sends messages to ";
          case NEEDS -> " needs ";
        };
    Sentence sentence =
        context
            .sentence(context.definition(arrow.to()))
            .text(arrow.isFromUsers() ? "Users reach " : diagram.caption(arrow.from()) + verb)
            .text(diagram.caption(arrow.to()));
    return arrow.isEstablished()
        ? sentence.text(".").states(id(arrow), arrow)
        : sentence.text("? (a guess)").asks(id(arrow));
  }
}
