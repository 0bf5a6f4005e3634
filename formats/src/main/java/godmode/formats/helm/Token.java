package godmode.formats.helm;

/**
 * A token of a template action, which is the text inside double braces.
 *
 * @param text a string literal's content, otherwise the token's source text
 * @param spaced whether white space precedes it, which separates {@code $a .b} from {@code $a.b}
 */
record Token(Kind kind, String text, boolean spaced) {
  /** What a token is. */
  enum Kind {
    TEXT,
    NUMBER,
    WORD,
    FIELD,
    DOT,
    VARIABLE,
    SIGN,
    END
  }

  boolean is(String sign) {
    return kind == Kind.SIGN && text.equals(sign);
  }

  boolean isWord(String word) {
    return kind == Kind.WORD && text.equals(word);
  }
}
