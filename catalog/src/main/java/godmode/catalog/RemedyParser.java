package godmode.catalog;

import godmode.core.catalog.DeclarativeFix;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@code fix}, {@code edit}, {@code remedy}, {@code safety} and {@code steps}. */
final class RemedyParser {
  private static final Pattern BEFORE_ALTERNATIVE = Pattern.compile("(?<=\\.) (?=Or )");

  private RemedyParser() {}

  static DeclarativeFix remedy(YamlSection in) {
    // The leading sentence end lets a remedy begin with an alternative.
    List<String> parts =
        List.of(BEFORE_ALTERNATIVE.split(". " + in.optionalText("remedy").orElse(""), -1));
    return new DeclarativeFix(
        in.orderedTexts("fix"),
        in.orderedTexts("edit"),
        parts.get(0).substring(1).strip(),
        in.constant(DeclarativeFix.Safety.class, "safety"),
        in.texts("steps"),
        parts.subList(1, parts.size()));
  }
}
