package godmode.rules.hazards;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names in braces: {@code {ttl}} is a value, and {@code {key:ttl}} the key as a file spells it. */
final class MessagePlaceholders {
  private static final Pattern NAME = Pattern.compile("\\{(key:)?(\\w[\\w.-]*)}");

  private MessagePlaceholders() {}

  /** Fills a text in one pass; a name without a value stays as it is. */
  static String fill(
      String text, Function<String, Optional<String>> values, UnaryOperator<String> keys) {
    return NAME.matcher(text)
        .replaceAll(
            name ->
                Matcher.quoteReplacement(
                    name.group(1) == null
                        ? values.apply(name.group(2)).orElse(name.group())
                        : keys.apply(name.group(2))));
  }

  /** The names of the values in a text. */
  static Stream<String> in(String text) {
    return NAME.matcher(text)
        .results()
        .filter(name -> name.group(1) == null)
        .map(name -> name.group(2));
  }
}
