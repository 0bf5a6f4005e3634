package godmode.templates.page;

import godmode.templates.UntrustedTextEscaper;

/**
 * A sentence or a cell of a table.
 *
 * @param markdown with everything from the repository or from people escaped
 * @param plain without markup or escapes
 */
public record Text(String markdown, String plain) {
  static Text of(String words) {
    return new Text(UntrustedTextEscaper.markdown(words), words);
  }
}
