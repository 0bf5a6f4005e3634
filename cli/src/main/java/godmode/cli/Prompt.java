package godmode.cli;

import java.util.List;
import java.util.Optional;

/** Reads the user's input, with arrow keys or line by line. */
interface Prompt {
  /** What a person may say instead of an answer. */
  enum Command {

    /** Explains why the question is asked. */
    EXPLAIN,

    /** Returns to the previous question. */
    BACK,

    /** Skips the question, and leaves it open. */
    LEAVE,

    /** Ends the interview. */
    ENOUGH,

    /** Answers that nobody knows. */
    NOT_KNOWN
  }

  /** What the person entered: a text, which is empty for Enter, or a command. */
  record Input(String text, Optional<Command> command) {
    static Input text(String text) {
      return new Input(text, Optional.empty());
    }

    static Input command(Command command) {
      return new Input("", Optional.of(command));
    }
  }

  /**
   * Lets a person choose from a list.
   *
   * @param items the texts of the items, each one or more lines
   * @param proposedIndex the index of the proposed item; -1 for none
   * @param hint the text below a list that is not redrawn
   * @param prompt the text before the cursor
   * @return the number of an item, counted from 1, or a text that was typed; empty for Enter
   */
  Input choose(List<String> items, int proposedIndex, String hint, String prompt);

  /**
   * Lets a person type a line.
   *
   * @param buffer the initial text to edit; used only where lines can be redrawn
   */
  Input line(String prompt, String buffer);

  /** Whether this prompt preselects the proposed answer, so that no hint has to name it. */
  boolean marks();
}
