package godmode.cli;

import godmode.core.assembly.design.DeclaredNeeds;
import godmode.engine.interview.GridEditor;
import godmode.interview.LateCellConflict;

/** Lets a person settle each "late" that another section of the page would contradict. */
record ConflictPrompts(GridEditor editor, CorrectionDialog dialog) {
  void askAll() {
    try {
      for (LateCellConflict conflict : LateCellConflict.allOf(editor.design())) {
        ask(conflict);
      }
    } catch (CorrectionDialog.Canceled e) {
      dialog.say("The remaining cells stay as they are.");
    }
  }

  private void ask(LateCellConflict conflict) throws CorrectionDialog.Canceled {
    String function = conflict.cell().function();
    String component = conflict.cell().component();
    dialog.out().accept("\n");
    dialog.say(
        "You say that '"
            + function
            + "' is only late while "
            + component
            + " is down. But "
            + conflict.loss());
    String reply =
        dialog.line(
            "Can its work be lost while " + component + " is down? y, n, or Enter to leave it.");
    if (reply.matches("(?i)y|yes")) {
      editor.set(function, component, DeclaredNeeds.Outcome.LOSES_WORK).ifPresent(dialog::say);
    } else if (reply.matches("(?i)n|no")) {
      editor
          .note(
              function,
              component,
              dialog.line("What keeps the work until it succeeds? The page says it in this cell."))
          .ifPresent(dialog::say);
    }
  }
}
