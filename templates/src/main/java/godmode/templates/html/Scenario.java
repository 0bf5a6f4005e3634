package godmode.templates.html;

import godmode.templates.html.CitedLines.Cited;
import godmode.templates.html.NodeKeys.Named;
import java.util.List;

/**
 * What the page shows when a reader selects a component, fault or entry point in one deployment.
 *
 * @param deployment its position among those that the page explores
 * @param environment the name of that deployment
 * @param groups the effects, under their headings
 * @param marks the boxes to highlight, by the word for their effect: {@code stops:c1 c2,late:c3}
 */
public record Scenario(
    int deployment,
    String environment,
    String title,
    String summary,
    List<Group> groups,
    String marks) {

  /** Statements under one heading, which may be empty. */
  public record Group(String title, List<Statement> lines) {}

  /**
   * One effect.
   *
   * @param effect its label, such as {@code down}
   * @param mood how it is colored: {@code bad}, {@code warning} or {@code none}
   * @param subjects the functions or components that it is about, or its cause
   * @param path from the entry point to the component that fails
   * @param why the reason and the recovery, as sentences; may be empty
   * @param sources the source lines that show it
   */
  public record Statement(
      String effect,
      String mood,
      List<Named> subjects,
      List<Named> path,
      String why,
      List<Cited> sources) {}
}
