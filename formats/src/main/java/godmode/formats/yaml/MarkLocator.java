package godmode.formats.yaml;

import godmode.core.fact.SourceLocation;
import org.yaml.snakeyaml.error.Mark;

/** Converts the parser's marks to locations in the enclosing file. */
final class MarkLocator {
  private final SourceLocation offset;
  private final int linesBefore;
  private final String text;
  private final int[] lineStarts;

  MarkLocator(SourceLocation offset, int linesBefore, String text) {
    this.offset = offset;
    this.linesBefore = linesBefore;
    this.text = text;
    this.lineStarts = LineBreaks.lineStarts(text);
  }

  SourceLocation start() {
    return new SourceLocation(offset.file(), offset.line() + linesBefore, offset.column());
  }

  SourceLocation place(Mark mark) {
    return at(mark.getLine(), mark.getColumn());
  }

  /** The location after a mark, for quoted strings. */
  SourceLocation behind(Mark mark) {
    return at(mark.getLine(), mark.getColumn() + 1);
  }

  /** The first character of a block scalar whose {@code |} is at the mark. */
  SourceLocation below(Mark mark) {
    int line = mark.getLine() + 1;
    int start = line < lineStarts.length ? lineStarts[line] : text.length();
    int column = 0;
    while (start + column < text.length() && text.charAt(start + column) == ' ') {
      column++;
    }
    return at(line, column);
  }

  private SourceLocation at(int line, int column) {
    return new SourceLocation(
        offset.file(), offset.line() + linesBefore + line, offset.column() + column);
  }
}
