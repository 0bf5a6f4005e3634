package godmode.formats.edit;

import godmode.core.fact.SourceLocation;

/** Converts between lines, columns and offsets of a text. */
public final class Lines {
  private Lines() {}

  /** The line ending that the text uses. */
  public static String ending(String text) {
    return text.contains("\r\n") ? "\r\n" : "\n";
  }

  /** The offset of a place; a column beyond its line stands for the end of the line. */
  public static int offset(String text, SourceLocation at) {
    int offset = 0;
    for (int line = 1; line < at.line() && offset < text.length(); line++) {
      offset = next(text, offset);
    }
    int columns = text.codePointCount(offset, end(text, offset));
    return text.offsetByCodePoints(offset, Math.min(at.column() - 1, columns));
  }

  /** The place of an offset. Columns count code points. */
  public static SourceLocation place(String file, String text, int offset) {
    int line = 1 + (int) text.chars().limit(offset).filter(c -> c == '\n').count();
    return new SourceLocation(file, line, 1 + text.codePointCount(start(text, offset), offset));
  }

  static int start(String text, int offset) {
    return text.lastIndexOf('\n', offset - 1) + 1;
  }

  /** Where the line ends, before its line ending. */
  static int end(String text, int offset) {
    int end = text.indexOf('\n', offset);
    return end < 0 ? text.length() : end > offset && text.charAt(end - 1) == '\r' ? end - 1 : end;
  }

  /** Where the next line starts. */
  static int next(String text, int offset) {
    int end = text.indexOf('\n', offset);
    return end < 0 ? text.length() : end + 1;
  }

  static String at(String text, int offset) {
    return text.substring(start(text, offset), end(text, offset));
  }

  static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}
