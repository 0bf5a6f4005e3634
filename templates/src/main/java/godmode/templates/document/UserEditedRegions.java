package godmode.templates.document;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Preserves what people write in a generated document, between {@code <!-- keep:NAME -->} and
 * {@code <!-- /keep -->}. None of it is ever lost: a region without an end marker extends to the
 * next region, and a region that the new text lacks is appended to it.
 */
final class UserEditedRegions {

  /** Matches the line {@code <!-- keep:notes -->}; group 1 is the name of the region. */
  private static final Pattern OPEN =
      Pattern.compile("^<!-- keep:([A-Za-z0-9_-]+) -->[ \\t]*$", Pattern.MULTILINE);

  private static final Pattern CLOSE =
      Pattern.compile("^<!-- /keep -->[ \\t]*$", Pattern.MULTILINE);

  private UserEditedRegions() {}

  /** The fresh text with what people wrote in the old one. */
  static String carry(String oldText, String newText) {
    Map<String, String> oldRegionsByName = regions(oldText.replace("\r\n", "\n"));
    StringBuilder out = new StringBuilder();
    int position = 0;
    Matcher startMarker = OPEN.matcher(newText);
    Matcher endMarker = CLOSE.matcher(newText);
    while (startMarker.find(position) && endMarker.find(startMarker.end())) {
      // The added 1 is the line break after the marker.
      out.append(newText, position, startMarker.end() + 1);
      String generatedContent = newText.substring(startMarker.end() + 1, endMarker.start());
      String userContent = oldRegionsByName.remove(startMarker.group(1));
      out.append(userContent == null ? generatedContent : userContent);
      out.append(newText, endMarker.start(), endMarker.end());
      position = endMarker.end();
    }
    out.append(newText.substring(position));
    oldRegionsByName.forEach((name, text) -> append(out, name, text));
    return out.toString();
  }

  private static void append(StringBuilder out, String name, String text) {
    if (!text.isBlank()) {
      out.append("\n<!-- keep:").append(name).append(" -->\n");
      out.append(text).append("<!-- /keep -->\n");
    }
  }

  /** The text of each region, with its line ends; a name that occurs twice has both texts. */
  private static Map<String, String> regions(String text) {
    Map<String, String> regions = new LinkedHashMap<>();
    Matcher startMarker = OPEN.matcher(text);
    int position = 0;
    while (startMarker.find(position)) {
      int begin = Math.min(text.length(), startMarker.end() + 1);
      String name = startMarker.group(1);
      int end = regionEnd(text, begin);
      regions.merge(name, withFinalLineBreak(text.substring(begin, end)), String::concat);
      position = end;
    }
    return regions;
  }

  private static int regionEnd(String text, int begin) {
    Matcher endMarker = CLOSE.matcher(text);
    int end = endMarker.find(begin) ? endMarker.start() : text.length();
    Matcher nextStartMarker = OPEN.matcher(text);
    return nextStartMarker.find(begin) && nextStartMarker.start() < end
        ? nextStartMarker.start()
        : end;
  }

  private static String withFinalLineBreak(String text) {
    return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
  }
}
