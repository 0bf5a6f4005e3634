package godmode.detectors.app.kotlin;

import godmode.code.program.StringValue;
import godmode.core.fact.SourceLocation;
import java.util.Arrays;
import java.util.stream.IntStream;

/** A Kotlin file with its comments blanked and its string literals marked. */
final class MaskedKotlinText {
  private static final String RAW = "\"\"\"";

  private final String path;
  private final char[] code;
  private final boolean[] quoted;
  private final int[] lineStarts;

  MaskedKotlinText(String path, String text) {
    this.path = path;
    this.code = text.toCharArray();
    this.quoted = new boolean[code.length];
    this.lineStarts =
        IntStream.concat(
                IntStream.of(0),
                IntStream.range(0, code.length).filter(i -> code[i] == '\n').map(i -> i + 1))
            .toArray();
    int at = 0;
    while (at < code.length) {
      at = next(text, at);
    }
  }

  /** Blanks a comment or marks a string that begins here, and returns the next offset. */
  private int next(String text, int at) {
    if (text.startsWith("//", at)) {
      return blank(at, end(text, "\n", at));
    }
    if (text.startsWith("/*", at)) {
      return blank(at, comment(text, at));
    }
    if (text.startsWith(RAW, at)) {
      int close = text.indexOf(RAW, at + RAW.length());
      return mark(at, close < 0 ? code.length : close + RAW.length());
    }
    if (code[at] == '"') {
      return mark(at, quote(at));
    }
    boolean character = code[at] == '\'' && at + 2 < code.length;
    if (character && code[at + 1] == '\\') {
      return Math.min(code.length, at + 4);
    }
    return character && code[at + 2] == '\'' ? at + 3 : at + 1;
  }

  /** Kotlin comments nest. */
  private static int comment(String text, int from) {
    int depth = 0;
    for (int at = from; at < text.length(); at++) {
      if (text.startsWith("/*", at)) {
        depth++;
        at++;
      } else if (text.startsWith("*/", at)) {
        at++;
        if (--depth == 0) {
          return at + 1;
        }
      }
    }
    return text.length();
  }

  private static int end(String text, String of, int from) {
    int found = text.indexOf(of, from);
    return found < 0 ? text.length() : found;
  }

  private int quote(int from) {
    int at = from + 1;
    while (at < code.length && code[at] != '"' && code[at] != '\n') {
      at += code[at] == '\\' ? 2 : 1;
    }
    return Math.min(code.length, at + 1);
  }

  private int blank(int from, int to) {
    for (int i = from; i < to; i++) {
      code[i] = code[i] == '\n' ? '\n' : ' ';
    }
    return to;
  }

  private int mark(int from, int to) {
    Arrays.fill(quoted, from, to, true);
    return to;
  }

  /** The code without comments; strings are kept. */
  String code() {
    return new String(code);
  }

  /** Whether a character is in a string literal. */
  boolean isQuoted(int at) {
    return quoted[at];
  }

  /** The place of an offset. */
  SourceLocation at(int index) {
    int found = Arrays.binarySearch(lineStarts, index);
    int line = found >= 0 ? found : -found - 2;
    return new SourceLocation(path, line + 1, index - lineStarts[line] + 1);
  }

  /**
   * The value of a string literal: {@code \$} is a dollar sign, and template expressions are
   * unknown.
   */
  static String valueOf(String literal) {
    boolean raw = literal.startsWith(RAW) && literal.length() >= 2 * RAW.length();
    String inner =
        raw
            ? literal.substring(RAW.length(), literal.length() - RAW.length())
            : literal.substring(1, literal.length() - 1);
    String dollars = raw ? inner.replace("${'$'}", "\u0000") : inner.replace("\\$", "\u0000");
    return dollars
        .replaceAll("\\$\\{[^{}]*}|\\$[A-Za-z_]\\w*", "{}")
        .replace('\u0000', '$')
        .replace("\\\"", "\"")
        .replace("{}", StringValue.UNKNOWN);
  }
}
