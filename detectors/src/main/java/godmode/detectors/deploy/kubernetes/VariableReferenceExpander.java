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

  /**
   * Matches {@code $(NAME)}: group 1 is the second dollar sign that escapes it, and group 2 the
   * name.
   */
  private static final Pattern REFERENCE = Pattern.compile("\\$(\\$?)\\(([\\w.-]+)\\)");

  /** The maximum result length, in characters, because variables can expand exponentially. */
  private static final int MAX_LENGTH = 64 * 1024;

  private VariableReferenceExpander() {}

  /** Returns the text with the known values in place of their references; other references stay. */
  static String expand(String text, Function<String, Optional<String>> valueOfName) {
    StringBuilder expanded = new StringBuilder();
    Matcher reference = REFERENCE.matcher(text);
    while (reference.find()) {
      String value =
          reference.group(1).isEmpty()
              ? valueOfName
                  .apply(reference.group(2))
                  .filter(replacement -> expanded.length() + replacement.length() <= MAX_LENGTH)
                  .orElse(reference.group())
              : reference.group().substring(1);
      reference.appendReplacement(expanded, Matcher.quoteReplacement(value));
    }
    return reference.appendTail(expanded).toString();
  }
}
