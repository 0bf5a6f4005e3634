package godmode.cli;

import godmode.interview.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.Buffer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.Widget;
import org.jline.terminal.Terminal;

/** Prompts line by line, for dumb terminals, pipes and screen readers. */
final class LinePrompt implements Prompt {
  private final Terminal terminal;
  private final LineReader reader;

  /** Whether the terminal can redraw the line, so that a proposed answer can be edited in place. */
  private final boolean isEditable;

  /** The proposed answer that the current line was filled with; empty if there is none. */
  private String proposal = "";

  /**
   * Returns a prompt that redraws nothing. The person accepts a proposal with Enter, or types
   * another answer.
   */
  static LinePrompt plain(Terminal terminal) {
    return new LinePrompt(terminal, /* isEditable= */ false);
  }

  /**
   * Returns a prompt that fills the line with the proposal for editing, and erases the line once it
   * is entered.
   */
  static LinePrompt editing(Terminal terminal) {
    return new LinePrompt(terminal, /* isEditable= */ true);
  }

  private LinePrompt(Terminal terminal, boolean isEditable) {
    this.terminal = terminal;
    this.isEditable = isEditable;
    this.reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            // Without this, "!" in an answer would be expanded from the history, as in a shell.
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .option(LineReader.Option.BRACKETED_PASTE, false)
            .option(LineReader.Option.ERASE_LINE_ON_FINISH, isEditable)
            .build();
    if (isEditable) {
      KeyMap<Binding> keys = Objects.requireNonNull(reader.getKeyMaps().get(LineReader.MAIN));
      keys.bind((Widget) () -> typeCommandKey("?"), "?");
      keys.bind((Widget) () -> typeCommandKey("<"), "<");
      keys.bind((Widget) this::onCtrlD, KeyMap.ctrl('D'));
    }
  }

  @Override
  public Input choose(List<String> items, int proposedIndex, String hint, String prompt) {
    items.forEach(item -> terminal.writer().println(item));
    terminal.writer().print(hint);
    terminal.flush();
    return line(prompt, /* buffer= */ "");
  }

  @Override
  public boolean marks() {
    return false;
  }

  @Override
  public Input line(String prompt, String buffer) {
    proposal = isEditable ? buffer : "";
    return read(prompt, buffer);
  }

  /** Goes on with a line of which a person has typed the beginning. */
  Input typing(String prompt, String typedSoFar) {
    proposal = "";
    return read(prompt, typedSoFar);
  }

  private Input read(String prompt, String initialText) {
    try {
      // The null arguments ask for no right-hand prompt and no masking of the input.
      String text =
          reader.readLine(prompt, null, (Character) null, isEditable ? initialText : null).strip();
      return command(text).map(Input::command).orElse(Input.text(text));
    } catch (EndOfFileException end) {
      // Ctrl-D leaves the cursor behind the prompt, unless the line is erased.
      terminal.writer().print(isEditable ? "" : System.lineSeparator());
      terminal.flush();
      return Input.command(Command.LEAVE);
    } catch (UserInterruptException stop) {
      throw new TerminalAnswers.Interrupted();
    }
  }

  /** Whether the line holds what is proposed and nobody has touched it. */
  private boolean isUntouched() {
    Buffer line = reader.getBuffer();
    return !proposal.isEmpty()
        && line.cursor() == line.length()
        && line.toString().equals(proposal);
  }

  /**
   * Handles {@code ?} and {@code <}, which replace an untouched proposal and are ordinary
   * characters elsewhere. Like every JLine widget, it returns true for success.
   */
  private boolean typeCommandKey(String key) {
    if (isUntouched()) {
      reader.getBuffer().clear();
    }
    reader.getBuffer().write(key);
    return true;
  }

  /** Ends the input if the proposal is untouched, and otherwise deletes a character. */
  private boolean onCtrlD() {
    if (isUntouched()) {
      throw new EndOfFileException();
    }
    reader.callWidget(LineReader.DELETE_CHAR);
    return true;
  }

  private static Optional<Command> command(String text) {
    if (Reply.isNotKnown(text)) {
      return Optional.of(Command.NOT_KNOWN);
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "?" -> Optional.of(Command.EXPLAIN);
      case "<" -> Optional.of(Command.BACK);
      case "q" -> Optional.of(Command.ENOUGH);
      default -> Optional.empty();
    };
  }
}
