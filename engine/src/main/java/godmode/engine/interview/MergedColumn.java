package godmode.engine.interview;

import godmode.core.analysis.function.Cell;
import godmode.core.analysis.function.Grid;
import godmode.core.analysis.function.UserFunction;
import godmode.core.assembly.design.DeclaredNeeds;
import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import godmode.core.assembly.design.DesignRecordKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the answers and notes of two functions that become one. */
final class MergedColumn {
  /** Harm that users do not notice comes first, so that the stop of another part cannot hide it. */
  private static final List<Outcome> SILENT_HARM =
      List.of(Outcome.LOSES_WORK, Outcome.WRONG_ANSWER);

  private MergedColumn() {}

  /** Returns what changes in the design record for the function that stays, by path. */
  static Map<String, String> values(GridEditor editor, UserFunction leaving, UserFunction staying) {
    Grid grid = editor.grid();
    Map<String, String> values = new LinkedHashMap<>();
    Map<String, Optional<Outcome>> answers = new LinkedHashMap<>();
    for (String component : grid.components()) {
      List<Cell> cells =
          List.of(grid.cell(staying.name(), component), grid.cell(leaving.name(), component));
      if (cells.stream().anyMatch(it -> it.author() == Cell.Author.PERSON)) {
        answers.put(component, outcome(cells));
      }
      String note =
          Stream.of(staying, leaving)
              .flatMap(it -> Stream.ofNullable(it.answers().notes().get(component)))
              .distinct()
              .collect(Collectors.joining("; "));
      values.putAll(editor.notes(staying.name(), component, note));
    }
    values.putAll(editor.lists(staying.name(), answers));
    if (staying.answers().isComplete() && !leaving.answers().isComplete()) {
      values.put(DesignRecordKey.of(DeclaredNeeds.COMPLETE, staying.name()), "false");
    }
    return values;
  }

  /** Empty if one half is unaffected, and the other one is only thought to need the component. */
  private static Optional<Outcome> outcome(List<Cell> cells) {
    List<Outcome> known =
        cells.stream()
            .filter(it -> it.isEstablished() && it.author() != Cell.Author.AGENT)
            .flatMap(it -> it.outcome().stream())
            .distinct()
            .sorted()
            .toList();
    Outcome worst = SILENT_HARM.stream().filter(known::contains).findFirst().orElse(known.get(0));
    if (worst == Outcome.UNAFFECTED && cells.stream().anyMatch(Cell::isAffected)) {
      return Optional.empty();
    }
    return Optional.of(worst == Outcome.STOPS && known.size() > 1 ? Outcome.STOPS_IN_PART : worst);
  }
}
