package godmode.formats.releases;

import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.List;

/**
 * Tokenizes the literals of programming and configuration languages into words, strings and
 * punctuation. One tokenizer covers the quote and comment styles of all of them.
 */
final class CodeTokens {
  /** Which kind of token. */
  enum Kind {
    TEXT,
    WORD,
    SIGN,
    END
  }

  /**
   * A token.
   *
   * @param text without quotes
   * @param breaks whether a line ends before it
   */
  record Token(Kind kind, String text, int offset, boolean breaks) {
    boolean is(String sign) {
      return kind == Kind.SIGN && text.equals(sign);
    }
  }

  private static final int TOKENS_MAX = 20_000;

  private final String file;
  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private int at;
  private boolean breaks;

  private CodeTokens(String file, String text, int start) {
    this.file = file;
    this.text = text;
    this.at = start;
  }

  /** The tokens from an opening bracket to the one that closes it. */
  static CodeTokens of(String file, String text, int start) {
    CodeTokens all = new CodeTokens(file, text, start);
    int depth = 0;
    do {
      Token token = all.next();
      all.tokens.add(token);
      if (token.kind() == Kind.SIGN && "([{".contains(token.text())) {
        depth++;
      } else if (token.kind() == Kind.SIGN && ")]}".contains(token.text())) {
        depth--;
      }
    } while (depth > 0
        && all.tokens.size() < TOKENS_MAX
        && all.tokens.get(all.tokens.size() - 1).kind() != Kind.END);
    return all;
  }

  Token get(int index) {
    return index < tokens.size() ? tokens.get(index) : new Token(Kind.END, "", text.length(), true);
  }

  SourceLocation place(int offset) {
    int line = 1;
    int start = 0;
    for (int i = 0; i < offset && i < text.length(); i++) {
      if (text.charAt(i) == '\n') {
        line++;
        start = i + 1;
      }
    }
    return new SourceLocation(file, line, offset - start + 1);
  }

  private Token next() {
    breaks = false;
    skipBlanks();
    if (at >= text.length()) {
      return new Token(Kind.END, "", at, true);
    }
    char c = text.charAt(at);
    int start = at;
    for (String quote : List.of("\"\"\"", "'''", "|||", "''", "\"", "'", "`")) {
      boolean empty = quote.equals("''") && !text.startsWith("''\n", at);
      if (text.startsWith(quote, at) && !empty) {
        return quoted(quote);
      }
    }
    if (Character.isLetterOrDigit(c) || c == '_' || c == '$') {
      while (at < text.length() && isWord(text.charAt(at))) {
        at++;
      }
      return new Token(Kind.WORD, text.substring(start, at), start, breaks);
    }
    at++;
    if (c == '=' && at < text.length() && text.charAt(at) == '>') {
      at++;
    } else if (c == ':'
        && at < text.length()
        && (text.charAt(at) == '=' || text.charAt(at) == ':')) {
      at++;
    }
    return new Token(Kind.SIGN, text.substring(start, at), start, breaks);
  }

  private static boolean isWord(char c) {
    return Character.isLetterOrDigit(c) || c == '_' || c == '$' || c == '.' || c == '-';
  }

  private void skipBlanks() {
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '\n') {
        breaks = true;
      }
      if (Character.isWhitespace(c)) {
        at++;
      } else if (c == '#' || text.startsWith("//", at)) {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (text.startsWith("/*", at)) {
        int end = text.indexOf("*/", at + 2);
        at = end < 0 ? text.length() : end + 2;
      } else {
        return;
      }
    }
  }

  private Token quoted(String quote) {
    int start = at + quote.length();
    int end = start;
    while (end < text.length() && !text.startsWith(quote, end)) {
      end += text.charAt(end) == '\\' && quote.length() == 1 ? 2 : 1;
    }
    end = Math.min(end, text.length());
    at = Math.min(text.length(), end + quote.length());
    String inside = text.substring(start, end);
    String plain =
        quote.equals("\"") || quote.equals("'")
            ? inside.replace("\\n", "\n").replace("\\\"", "\"").replace("\\'", "'")
            : inside;
    int lead = quote.length() > 1 && plain.startsWith("\n") ? 1 : 0;
    return new Token(Kind.TEXT, plain.substring(lead), start + lead, breaks);
  }
}
