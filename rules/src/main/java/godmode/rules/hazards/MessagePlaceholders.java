package godmode.rules.hazards;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills the placeholders in the texts of catalog rules: {@code {ttl}} stands for a value, and
 * {@code {key:ttl}} for its key as a file spells it.
 */
final class MessagePlaceholders {

  /**
   * Matches {@code {ttl}} and {@code {key:ttl}}; group 1 is the optional prefix, and group 2 the
   * name.
   */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(key:)?(\\w[\\w.-]*)}");

  private MessagePlaceholders() {}

  /**
   * Fills a text in one pass; a name without a value stays as it is.
   *
   * @param values returns the value for the name in {@code {ttl}}
   * @param keys returns the spelling of the key for the name in {@code {key:ttl}}
   */
  static String fill(
      String text, Function<String, Optional<String>> values, UnaryOperator<String> keys) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            placeholder ->
                Matcher.quoteReplacement(
                    placeholder.group(1) == null
                        ? values.apply(placeholder.group(2)).orElse(placeholder.group())
                        : keys.apply(placeholder.group(2))));
  }

  /** The names of the values in a text. */
  static Stream<String> in(String text) {
    return PLACEHOLDER
        .matcher(text)
        .results()
        .filter(placeholder -> placeholder.group(1) == null)
        .map(placeholder -> placeholder.group(2));
  }
}
