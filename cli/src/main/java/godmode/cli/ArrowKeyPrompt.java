package godmode.cli;

import java.util.List;
import org.jline.terminal.Terminal;

/** Prompts with arrow keys: lists are redrawn in place, and lines can be edited. */
final class ArrowKeyPrompt implements Prompt {
  private final Terminal terminal;
  private final LinePrompt linePrompt;

  ArrowKeyPrompt(Terminal terminal) {
    this.terminal = terminal;
    this.linePrompt = LinePrompt.editing(terminal);
  }

  @Override
  public Input choose(List<String> items, int initialIndex, String hint, String prompt) {
    // Prompts answer with text, so a chosen item becomes its number, counted from 1.
    // The index is -1 if no item is proposed; the cursor then starts on the first.
    Menu.Choice choice = Menu.choose(terminal, items, Math.max(0, initialIndex));
    return choice instanceof Menu.Choice.Item item
        ? Input.text(Integer.toString(item.index() + 1))
        : inputOtherThanItem(choice);
  }

  private Input inputOtherThanItem(Menu.Choice choice) {
    // A typed character starts a free-text answer, which continues as an editable line.
    if (choice instanceof Menu.Choice.Typed typed) {
      return linePrompt.typing("    > ", typed.text());
    }
    return choice instanceof Menu.Choice.Command commandChoice
        ? Input.command(commandChoice.command())
        : Input.text("");
  }

  @Override
  public Input line(String prompt, String initialText) {
    return linePrompt.line(prompt, initialText);
  }

  /** Returns true, because the cursor already marks the proposed answer. */
  @Override
  public boolean marks() {
    return true;
  }
}
