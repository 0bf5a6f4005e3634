package godmode.cli.grid;

import godmode.core.analysis.function.Cell;
import godmode.core.assembly.design.DeclaredNeeds;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.vocabulary.SharedPhrases;
import java.util.ArrayList;
import java.util.List;

/** Says a cell in a word, and in sentences. */
final class CellText {
  private CellText() {}

  static String label(Cell cell) {
    String label = cell.outcome().map(it -> OutcomeWords.of(it).label()).orElse("");
    if (cell.voice() == Certainty.Voice.POSSIBILITY) {
      label =
          cell.says(DeclaredNeeds.Outcome.STOPS) || cell.says(DeclaredNeeds.Outcome.STOPS_IN_PART)
              ? "may stop"
              : label;
    } else if (cell.stopsAtLeastInPart()) {
      label += "+";
    }
    return label + mark(cell);
  }

  private static String mark(Cell cell) {
    if (cell.disagreesWith().isPresent()) {
      return "!";
    }
    if (!cell.isEstablished()) {
      return "?";
    }
    return switch (cell.author()) {
      case FILES -> "";
      case PERSON -> "*";
      case AGENT -> "@";
    };
  }

  static List<String> details(Cell cell) {
    List<String> details = new ArrayList<>(List.of(sentence(cell)));
    if (!cell.note().isEmpty()) {
      details.add("Note: " + cell.note());
    }
    if (cell.author() != Cell.Author.PERSON && !cell.reason().isEmpty()) {
      details.add("Why: " + cell.reason() + place(cell) + ".");
    }
    cell.disagreesWith()
        .ifPresent(
            other ->
                details.add(
                    "But " + source(other) + " that it " + predicate(other) + place(other) + "."));
    return details;
  }

  private static String sentence(Cell cell) {
    return cell.outcome().isEmpty()
        ? "It is not known what '"
            + cell.function()
            + "' does while "
            + cell.component()
            + " is down."
        : SharedPhrases.capitalized(source(cell))
            + ": while "
            + cell.component()
            + " is down, '"
            + cell.function()
            + "' "
            + predicate(cell)
            + ".";
  }

  private static String source(Cell cell) {
    return !cell.isEstablished()
        ? "a guess says"
        : switch (cell.author()) {
          case FILES -> "the files say";
          case PERSON -> "you say";
          case AGENT -> "an agent says";
        };
  }

  private static String predicate(Cell cell) {
    if (cell.certain() && cell.stopsAtLeastInPart()) {
      return "stops at least in part";
    }
    return (cell.voice() == Certainty.Voice.POSSIBILITY ? "possibly " : "")
        + cell.outcome().map(it -> OutcomeWords.of(it).predicate()).orElse("is not known");
  }

  private static String place(Cell cell) {
    return cell.evidence().stream()
        .findFirst()
        .map(it -> " (" + SharedPhrases.path(it.file()) + ":" + it.line() + ")")
        .orElse("");
  }
}
