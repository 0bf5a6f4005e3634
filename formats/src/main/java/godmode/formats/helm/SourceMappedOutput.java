package godmode.formats.helm;

import java.util.ArrayList;
import java.util.List;

/** The output of a template, mapped to the template lines that produced it. */
final class SourceMappedOutput {
  /** The maximum output length, in characters. */
  static final int LENGTH_MAX = 5 * 1024 * 1024;

  /**
   * A span of the output.
   *
   * @param start position of its first character
   * @param line in the template, of the first character
   * @param follows whether its further lines map to consecutive template lines
   * @param doubt why it may be absent; empty if it is certain
   */
  record Segment(int start, int line, int column, boolean follows, String doubt) {}

  private final StringBuilder text = new StringBuilder();
  private final List<Segment> pieces = new ArrayList<>();
  private String doubt = "";

  void write(String more, int line, int column, boolean follows) {
    if (more.isEmpty()) {
      return;
    }
    if (text.length() + more.length() > LENGTH_MAX) {
      throw new InvalidTemplateException(
          "what it renders to is longer than " + LENGTH_MAX + " characters", line);
    }
    pieces.add(new Segment(text.length(), line, column, follows, doubt));
    text.append(more);
  }

  /** Marks the following output as uncertain, and returns the previous reason. */
  String doubt(String why) {
    String before = doubt;
    doubt = why.isEmpty() || before.isEmpty() ? why : before;
    return before;
  }

  void restore(String before) {
    doubt = before;
  }

  int length() {
    return text.length();
  }

  String text() {
    return text.toString();
  }

  List<Segment> pieces() {
    return List.copyOf(pieces);
  }
}
