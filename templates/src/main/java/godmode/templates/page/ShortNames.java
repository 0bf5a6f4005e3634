package godmode.templates.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens store ids that are long host names to their first label: {@code
 * orders.abc123.eu-west-1.rds.amazonaws.com} becomes {@code orders}.
 */
final class ShortNames {
  private static final int LENGTH_MAX = 30;

  /**
   * Matches a host name; group 1 is the label that its owner chose. Providers may put the role of
   * an endpoint or the number of a broker before it.
   */
  private static final Pattern HOST =
      Pattern.compile(
          "(?:(?:master|primary|replica|clustercfg|b-\\d+|boot-\\w+)\\.)?"
              + "([a-zA-Z][\\w-]*)\\.[\\w-]+\\.[\\w.-]+");

  /**
   * Matches a word of a sentence. A whole URL is one word, so the host within it is not shortened.
   */
  private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.:/@=-]*\\w)?");

  private final Map<String, String> shortNamesById = new HashMap<>();

  /**
   * @param components the ids of all components, which no short name may equal
   */
  ShortNames(List<String> components, List<String> stores) {
    Map<String, List<String>> idsByLabel = new HashMap<>();
    for (String id : stores) {
      Matcher host = HOST.matcher(id);
      if (id.length() > LENGTH_MAX && host.matches()) {
        idsByLabel.computeIfAbsent(host.group(1), unused -> new ArrayList<>()).add(id);
      }
    }
    idsByLabel.forEach(
        (label, ids) -> {
          // A label that would be ambiguous is not used.
          if (ids.size() == 1 && components.stream().noneMatch(label::equalsIgnoreCase)) {
            shortNamesById.put(ids.get(0), label);
          }
        });
  }

  /** The name of a component on the page. */
  String of(String id) {
    return shortNamesById.getOrDefault(id, id);
  }

  /** A text with these names in place of the ids. */
  String in(String text) {
    return shortNamesById.isEmpty()
        ? text
        : WORD.matcher(text).replaceAll(word -> Matcher.quoteReplacement(of(word.group())));
  }
}
