package godmode.cli;

import godmode.core.analysis.function.Cell;
import godmode.core.analysis.function.UserFunction;
import godmode.core.assembly.design.DeclaredNeeds;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.core.judgment.requirement.Requirement;
import godmode.engine.interview.PageEditor;
import godmode.templates.page.LineId;
import godmode.templates.page.PagePreview;
import godmode.templates.page.PagePreview.Entry;
import godmode.templates.page.Section;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Offers to type the fix where only a person's answer shows the damage. godmode does not know the
 * cause then, so its own advice is general.
 */
record OwnFixPrompts(PageEditor editor, CorrectionDialog dialog) {
  void askAll() {
    try {
      for (Entry entry : editor.entries()) {
        if (lacksOwnFix(entry)) {
          ask("The page will say: " + entry.text(), fix -> editor.correct(entry, "", fix));
        }
      }
      for (UserFunction function : editor.cells().grid().functions()) {
        askAboutLostWork(function);
      }
    } catch (CorrectionDialog.Canceled e) {
      dialog.say("You can still correct the fixes in the preview.");
    }
  }

  private boolean lacksOwnFix(Entry entry) {
    return entry.section() == Section.Kind.FIXES
        && entry.is(LineId.Kind.REQUIREMENT)
        && entry.state() == PagePreview.State.SHOWN
        && !editor.edit(entry).hasWords()
        && entry.conclusion(Requirement.class).stream()
            .flatMap(it -> it.evidence().stream().limit(1))
            .allMatch(it -> it.file().endsWith(".design.yaml"));
  }

  /** Without a requirement, lost work has no entry among the fixes unless a person adds one. */
  private void askAboutLostWork(UserFunction function) throws CorrectionDialog.Canceled {
    List<String> components =
        editor.cells().grid().column(function.name()).stream()
            .filter(it -> it.author() == Cell.Author.PERSON)
            .filter(it -> it.says(DeclaredNeeds.Outcome.LOSES_WORK))
            .map(Cell::component)
            .toList();
    String name = "lost work of " + function.name();
    if (!components.isEmpty()
        && function.promise().mayLose().orElse(true)
        && !editor.hasRisk(name)) {
      String risk =
          '"'
              + function.name()
              + "\" can lose work while "
              + SharedPhrases.joined(components, " or ")
              + " is down";
      ask(risk + ".", fix -> editor.putRisk(name, risk, fix, /* leads= */ false));
    }
  }

  private void ask(String damage, Function<String, Optional<String>> record)
      throws CorrectionDialog.Canceled {
    dialog.out().accept("\n");
    dialog.say(damage);
    String fix = dialog.line("Only you know the cause. How would you fix it? Enter skips this.");
    if (!fix.isEmpty()) {
      record.apply(fix).ifPresent(dialog::say);
    }
  }
}
