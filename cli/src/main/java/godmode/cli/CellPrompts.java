package godmode.cli;

import godmode.core.analysis.function.Cell;
import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import godmode.core.facts.vocabulary.EnumSpelling;
import godmode.engine.interview.GridEditor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Corrects one of some cells with numbered lists, outside the grid's screen. */
record CellPrompts(GridEditor editor, CorrectionDialog dialog) {
  void correct(List<Cell> cells) {
    try {
      Cell cell =
          cells.size() == 1
              ? cells.get(0)
              : choose("Which cell?", cells, it -> it.function() + ", without " + it.component());
      String function = cell.function();
      String component = cell.component();
      Outcome outcome =
          choose(
              "What happens to \"" + function + "\" while " + component + " is down?",
              List.of(Outcome.values()),
              it -> EnumSpelling.of(it).replace('-', ' '));
      editor.set(function, component, outcome).ifPresent(dialog::say);
    } catch (CorrectionDialog.Canceled e) {
      dialog.say("Nothing was changed.");
    }
  }

  private <T> T choose(String question, List<T> items, Function<T, String> words)
      throws CorrectionDialog.Canceled {
    Map<String, T> byReply = new HashMap<>();
    dialog.say(question);
    for (int i = 0; i < items.size(); i++) {
      T item = items.get(i);
      dialog.say((i + 1) + " " + words.apply(item));
      byReply.put(Integer.toString(i + 1), item);
      byReply.putIfAbsent(words.apply(item), item);
    }
    T chosen = null;
    while (chosen == null) {
      chosen = byReply.get(dialog.required("Type one of these numbers. Enter cancels."));
    }
    return chosen;
  }
}
