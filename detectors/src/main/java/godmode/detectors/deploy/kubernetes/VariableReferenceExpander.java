package godmode.detectors.deploy.kubernetes;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands {@code $(NAME)} in the variables and arguments of a container; {@code $$(NAME)} is a
 * literal.
 */
final class VariableReferenceExpander {
  private static final Pattern REFERENCE = Pattern.compile("\\$(\\$?)\\(([\\w.-]+)\\)");

  /** The maximum result length, in characters, because variables can expand exponentially. */
  private static final int LENGTH_MAX = 64 * 1024;

  private VariableReferenceExpander() {}

  /** The text with what is known in place of the references; the others stay. */
  static String expand(String text, Function<String, Optional<String>> values) {
    StringBuilder out = new StringBuilder();
    Matcher found = REFERENCE.matcher(text);
    while (found.find()) {
      String value =
          found.group(1).isEmpty()
              ? values
                  .apply(found.group(2))
                  .filter(known -> out.length() + known.length() <= LENGTH_MAX)
                  .orElse(found.group())
              : found.group().substring(1);
      found.appendReplacement(out, Matcher.quoteReplacement(value));
    }
    return found.appendTail(out).toString();
  }
}
