package godmode.code.syntax;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A source text without comments and redundant whitespace, because the parser creates and keeps a
 * token for each. Imports are extracted separately, because the parser reads each of their names
 * three times. Line numbers are preserved, and columns can be mapped back.
 */
final class CommentStrippedSource {
  private static final String BLOCK = "\"\"\"";

  /** An import on one line, without comments. */
  private static final Pattern IMPORT =
      Pattern.compile("import[ \\t]+(static[ \\t]+)?([\\w$.]*[\\w$])(\\.\\*)?[ \\t]*;");

  private final String from;
  private final StringBuilder text;
  private final NestingDepth nesting = new NestingDepth();
  private final List<JavaFile.Import> imports = new ArrayList<>();

  /** The original column of each character. */
  private final int[] columns;

  private final boolean complete;

  /** Where each line begins in the text. */
  private int[] lines = new int[64];

  private int lineCount = 1;
  private int at;
  private int lineStart;

  CommentStrippedSource(String from) {
    this.from = from;
    this.text = new StringBuilder(from.length());
    this.columns = new int[from.length() + 1];
    this.complete = read();
  }

  /** The imports that the text leaves out. */
  List<JavaFile.Import> imports() {
    return imports;
  }

  String text() {
    return text.toString();
  }

  /** Whether every comment and literal is terminated, and parsing would not take too long. */
  boolean isReadable() {
    return complete && !nesting.isTooDeep();
  }

  /** Maps a position to its column in the source; both count from 1. */
  int column(int line, int column) {
    return columns[lines[line - 1] + column - 1];
  }

  private boolean read() {
    boolean parted = false;
    while (at < from.length()) {
      char c = from.charAt(at);
      if (c == ' ' || c == '\t' || c == '\f') {
        at++;
        parted = true;
      } else if (c == '/' && from.startsWith("//", at)) {
        skipLine();
      } else if (c == '/' && from.startsWith("/*", at)) {
        if (!skipComment()) {
          return false;
        }
        parted = true;
      } else if (c != 'i' || !skipImport()) {
        if (parted && !text.isEmpty() && needsBlank(text.charAt(text.length() - 1), c)) {
          columns[text.length()] = at - lineStart;
          text.append(' ');
        }
        parted = false;
        if (!keepToken(c)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean skipImport() {
    boolean begins = at == 0 || !Character.isJavaIdentifierPart(from.charAt(at - 1));
    if (!begins || !from.startsWith("import", at)) {
      return false;
    }
    Matcher found = IMPORT.matcher(from).region(at, from.length());
    if (!found.lookingAt()) {
      return false;
    }
    boolean isStatic = found.group(1) != null;
    boolean isAsterisk = found.group(3) != null;
    imports.add(new JavaFile.Import(found.group(2), isStatic, isAsterisk));
    at = found.end();
    return true;
  }

  private void skipLine() {
    while (at < from.length() && !isLineEnd(from.charAt(at))) {
      at++;
    }
  }

  private boolean skipComment() {
    int end = from.indexOf("*/", at + 2);
    while (end >= 0 && at < end + 2) {
      if (isLineEnd(from.charAt(at))) {
        keep();
      } else {
        at++;
      }
    }
    return end >= 0;
  }

  /** Keeps a literal as a whole, and of anything else one character. */
  private boolean keepToken(char c) {
    if (c != '"' && c != '\'') {
      nesting.read(c);
      keep();
      return true;
    }
    String quote = from.startsWith(BLOCK, at) ? BLOCK : String.valueOf(c);
    int end = at + quote.length();
    while (end < from.length() && !from.startsWith(quote, end)) {
      if (isLineEnd(from.charAt(end)) && !quote.equals(BLOCK)) {
        return false;
      }
      end += from.charAt(end) == '\\' ? 2 : 1;
    }
    while (end < from.length() && at < end + quote.length()) {
      keep();
    }
    return end < from.length();
  }

  private void keep() {
    char c = from.charAt(at);
    columns[text.length()] = at - lineStart + 1;
    text.append(c);
    at++;
    if (c == '\n' || (c == '\r' && !from.startsWith("\n", at))) {
      lineStart = at;
      lines = lineCount < lines.length ? lines : Arrays.copyOf(lines, lineCount * 2);
      lines[lineCount++] = text.length();
    }
  }

  private static boolean isLineEnd(char c) {
    return c == '\n' || c == '\r';
  }

  /**
   * Whether two words or two operators would merge without a blank. Brackets, separators and
   * literals never do.
   */
  private static boolean needsBlank(char before, char after) {
    return Character.isJavaIdentifierPart(before) == Character.isJavaIdentifierPart(after)
        && !isApart(before)
        && !isApart(after);
  }

  private static boolean isApart(char c) {
    return isLineEnd(c) || "(){};,\"'".indexOf(c) >= 0;
  }
}
