package godmode.cli;

import java.util.List;
import org.jline.terminal.Terminal;

/** Prompts with arrow keys: lists are redrawn in place, and lines can be edited. */
final class ArrowKeyPrompt implements Prompt {
  private final Terminal terminal;
  private final LinePrompt lines;

  ArrowKeyPrompt(Terminal terminal) {
    this.terminal = terminal;
    this.lines = LinePrompt.editing(terminal);
  }

  @Override
  public Input choose(List<String> items, int first, String hint, String prompt) {
    Menu.Choice choice = Menu.choose(terminal, items, Math.max(0, first));
    return choice instanceof Menu.Choice.Item item
        ? Input.text(Integer.toString(item.index() + 1))
        : other(choice);
  }

  private Input other(Menu.Choice choice) {
    if (choice instanceof Menu.Choice.Typed typed) {
      return lines.typing("    > ", typed.text());
    }
    return choice instanceof Menu.Choice.Command given
        ? Input.command(given.command())
        : Input.text("");
  }

  @Override
  public Input line(String prompt, String buffer) {
    return lines.line(prompt, buffer);
  }

  @Override
  public boolean marks() {
    return true;
  }
}
