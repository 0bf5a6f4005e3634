package godmode.engine.safeguard;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One leaf of a YAML document.
 *
 * @param path the keys that lead to it; an item of a list is its name or its index in brackets
 * @param value in lower case; empty for null and for an empty list or mapping
 * @param line its line number in the file
 */
record Setting(List<String> path, String value, int line) {
  /** The value of a setting that a template or a variable fills in. */
  static final String COMPUTED = "{{}}";

  /** Matches {@code 3} or {@code 25%}; the limit on digits keeps it within an {@code int}. */
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}%?");

  Setting {
    path = List.copyOf(path);
    value =
        value.contains("{{") || value.contains("${") ? COMPUTED : value.toLowerCase(Locale.ROOT);
  }

  /** The path in lower case, with dots. */
  String dotted() {
    return String.join(".", path).toLowerCase(Locale.ROOT);
  }

  /** The last key, in lower case. */
  String key() {
    return path.get(path.size() - 1).toLowerCase(Locale.ROOT);
  }

  boolean isComputed() {
    return value.equals(COMPUTED);
  }

  boolean isPercentage() {
    return value.endsWith("%");
  }

  /** Whether its path or its value has the word. */
  boolean mentions(Pattern word) {
    return word.matcher(dotted()).find() || word.matcher(value).find();
  }

  /** A count or a percentage. */
  Optional<Integer> number() {
    return NUMBER.matcher(value).matches()
        ? Optional.of(Integer.parseInt(value.replace("%", "")))
        : Optional.empty();
  }

  /** The same setting without the first keys of its path. */
  Setting from(int depth) {
    return new Setting(path.subList(depth, path.size()), value, line);
  }
}
