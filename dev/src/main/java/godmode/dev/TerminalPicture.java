package godmode.dev;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws a command and its colored output as a terminal window in SVG. */
final class TerminalPicture {
  /** The width of the terminal. At this width, the picture fills a README without being scaled. */
  static final int COLUMNS = 102;

  private static final int FONT_SIZE = 13;

  /** Common monospace fonts are at most this wide, in units of the font size. */
  private static final double CHARACTER_WIDTH = 0.605;

  private static final int LINE_HEIGHT = 17;
  private static final int PADDING = 16;

  /**
   * Matches styled text up to the escape sequence that resets the style; group 1 is the ANSI code,
   * and group 2 the text.
   */
  private static final Pattern STYLED = Pattern.compile("\u001b\\[([\\d;]+)m(.*?)\u001b\\[0m");

  /** The SVG attributes for each ANSI code that the reports use. */
  private static final Map<String, String> STYLES =
      Map.of(
          "1", "font-weight=\"bold\" fill=\"#ffffff\"",
          "2", "fill=\"#9198a1\"",
          "31", "fill=\"#ff7b72\"",
          "32", "fill=\"#56d364\"",
          "33", "fill=\"#e3b341\"");

  private TerminalPicture() {}

  static String svg(String command, String output) {
    List<String> lines = new ArrayList<>();
    lines.add("<tspan fill=\"#79c0ff\">$ " + escaped(command) + "</tspan>");
    output.lines().map(TerminalPicture::styled).forEach(lines::add);
    long width = Math.round(COLUMNS * FONT_SIZE * CHARACTER_WIDTH) + 2 * PADDING;
    int height = lines.size() * LINE_HEIGHT + 2 * PADDING;
    StringBuilder svg = new StringBuilder();
    svg.append(
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s">
        <style>text { white-space: pre }</style>
        <rect width="100%%" height="100%%" rx="8" fill="#161b22"/>
        <g font-family="Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="%3$s" fill="#d1d7e0" xml:space="preserve">
        """
            .formatted(width, height, FONT_SIZE));
    for (int row = 0; row < lines.size(); row++) {
      int baseline = PADDING + FONT_SIZE + row * LINE_HEIGHT;
      if (!lines.get(row).isEmpty()) {
        svg.append(
            "<text x=\"%s\" y=\"%s\">%s</text>\n".formatted(PADDING, baseline, lines.get(row)));
      }
    }
    return svg.append("</g>\n</svg>\n").toString();
  }

  private static String styled(String line) {
    return STYLED
        .matcher(escaped(line))
        .replaceAll(
            span -> {
              String style =
                  Objects.requireNonNull(
                      STYLES.get(span.group(1)), "no style for ANSI code " + span.group(1));
              return Matcher.quoteReplacement("<tspan " + style + ">" + span.group(2) + "</tspan>");
            });
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
