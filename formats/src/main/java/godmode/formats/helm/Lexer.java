package godmode.formats.helm;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the inside of an action into tokens. */
final class Lexer {
  private static final String SPACES = " \t\n\u000B\f\r";

  /** All tokens but names, which are the most frequent and are faster to read without a pattern. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<text>\"(?:[^\"\\\\]|\\\\.)*+\")|`(?<raw>[^`]*)`|'(?<char>(?:[^'\\\\]|\\\\.)++)'"
              + "|(?<number>[-+]?(?:0[xX][0-9a-fA-F]+|\\d+(?:\\.\\d+)?(?:[eE][-+]?\\d+)?))"
              + "|(?<variable>\\$\\w*)|(?<sign>:=|=|\\||\\(|\\)|,)");

  private Lexer() {}

  static List<Token> tokens(String action, int line) {
    List<Token> tokens = new ArrayList<>();
    Matcher matcher = TOKEN.matcher(action);
    boolean spaced = true;
    int at = 0;
    while (at < action.length()) {
      char first = action.charAt(at);
      if (SPACES.indexOf(first) >= 0) {
        at++;
        spaced = true;
        continue;
      }
      if (first == '.' || isLetter(first)) {
        int end = endOfWord(action, at + 1);
        tokens.add(name(action.substring(at, end), spaced));
        at = end;
      } else if (matcher.region(at, action.length()).lookingAt()) {
        tokens.add(token(matcher, spaced));
        at = matcher.end();
      } else {
        throw new InvalidTemplateException("'" + first + "' is not valid in an expression", line);
      }
      spaced = false;
    }
    tokens.add(new Token(Token.Kind.END, "", true));
    return tokens;
  }

  private static Token token(Matcher matcher, boolean spaced) {
    if (matcher.group("text") != null) {
      String written = matcher.group("text");
      return new Token(
          Token.Kind.TEXT, unescaped(written.substring(1, written.length() - 1)), spaced);
    }
    if (matcher.group("raw") != null) {
      return new Token(Token.Kind.TEXT, matcher.group("raw"), spaced);
    }
    if (matcher.group("char") != null) {
      int code = unescaped(matcher.group("char")).codePointAt(0);
      return new Token(Token.Kind.NUMBER, String.valueOf(code), spaced);
    }
    if (matcher.group("number") != null) {
      return new Token(Token.Kind.NUMBER, matcher.group("number"), spaced);
    }
    if (matcher.group("variable") != null) {
      return new Token(Token.Kind.VARIABLE, matcher.group("variable").substring(1), spaced);
    }
    return new Token(Token.Kind.SIGN, matcher.group("sign"), spaced);
  }

  private static Token name(String written, boolean spaced) {
    if (written.equals(".")) {
      return new Token(Token.Kind.DOT, written, spaced);
    }
    return written.startsWith(".")
        ? new Token(Token.Kind.FIELD, written.substring(1), spaced)
        : new Token(Token.Kind.WORD, written, spaced);
  }

  private static int endOfWord(String action, int from) {
    int end = from;
    while (end < action.length() && (isLetter(action.charAt(end)) || isDigit(action.charAt(end)))) {
      end++;
    }
    return end;
  }

  private static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static String unescaped(String text) {
    StringBuilder out = new StringBuilder();
    boolean escaped = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!escaped && c == '\\') {
        escaped = true;
        continue;
      }
      out.append(escaped ? meant(c) : c);
      escaped = false;
    }
    return out.toString();
  }

  private static char meant(char escaped) {
    return switch (escaped) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      default -> escaped;
    };
  }
}
