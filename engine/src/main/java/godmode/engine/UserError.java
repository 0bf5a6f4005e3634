package godmode.engine;

import java.util.List;

/** An error that the user can correct. The message says what is wrong, where, and how to fix it. */
public final class UserError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String[] lines;

  public UserError(String message) {
    this(List.of(message));
  }

  /** Several problems that are reported together, each on a line of its own. */
  public UserError(List<String> lines) {
    super(String.join("\ngodmode: ", lines));
    this.lines = lines.toArray(new String[0]);
  }

  /** One line for each problem. */
  public List<String> lines() {
    return List.of(lines);
  }
}
