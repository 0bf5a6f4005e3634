package godmode.dev;

import godmode.templates.code.Flavour;
import godmode.templates.code.Library;
import godmode.templates.code.Pattern;
import godmode.templates.code.Pattern.Mechanism;
import godmode.templates.code.Theme;
import java.util.List;
import java.util.stream.Collectors;

/** The page that lists all patterns, in Markdown. */
final class PatternPage {
  private PatternPage() {}

  /** Every pattern, what it is written in, and what happens without each of its mechanisms. */
  static String of(List<Pattern> patterns) {
    StringBuilder markdown = new StringBuilder();
    markdown
        .append("# Patterns that can be generated\n\n")
        .append("`godmode generate NAME` writes them. Each")
        .append(" mechanism has a test that fails without it:\nthat is checked in our build, which")
        .append(" leaves out one at a time. For files to deploy, our own review is the test, and")
        .append(
            " the table\nsays what it finds. Experiments are run against a cluster that is only")
        .append(" simulated.\n");
    for (Theme theme : Theme.values()) {
      List<Pattern> themePatterns =
          patterns.stream().filter(pattern -> pattern.theme() == theme).toList();
      if (!themePatterns.isEmpty()) {
        markdown.append("\n## ").append(theme.title()).append('\n');
        themePatterns.forEach(pattern -> markdown.append(section(pattern)));
      }
    }
    return markdown.toString();
  }

  private static String section(Pattern pattern) {
    StringBuilder section = new StringBuilder();
    section.append("\n### ").append(pattern.name()).append("\n\n");
    section
        .append(sentence(pattern.about()))
        .append(' ')
        .append(variantsSentence(pattern))
        .append("\n\n");
    if (!pattern.aliases().isEmpty()) {
      section.append("Also called ").append(String.join(", ", pattern.aliases())).append(".\n\n");
    }
    pattern.caution().ifPresent(caution -> section.append(sentence(caution)).append("\n\n"));
    appendDecisions(pattern, section);
    section.append("| without | what happens |\n|---|---|\n");
    for (Mechanism mechanism : pattern.mechanisms()) {
      section.append("| ").append(mechanism.name()).append(" | ");
      section.append(mechanism.without()).append(" |\n");
    }
    return section.toString();
  }

  private static void appendDecisions(Pattern pattern, StringBuilder section) {
    if (!pattern.decisions().isEmpty()) {
      section
          .append("Follows from ")
          .append(
              pattern.decisions().stream()
                  .map(
                      decision ->
                          "`"
                              + decision.path()
                              + ": "
                              // The ellipsis shows that the value may be part of a longer text.
                              + (decision.within() ? "…" : "")
                              + decision.value()
                              + "`")
                  .collect(Collectors.joining(", ")))
          .append(" in a design record.\n\n");
    }
  }

  private static String sentence(String clause) {
    return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + '.';
  }

  private static String variantsSentence(Pattern pattern) {
    return pattern.variants().entrySet().stream()
        .map(entry -> files(entry.getKey(), entry.getValue()))
        .collect(Collectors.joining("; ", "", "."));
  }

  /**
   * Lists the files of one variant. Code is prefixed with its language or framework, unlike files
   * to deploy.
   */
  private static String files(Flavour flavour, Pattern.Variant variant) {
    String files =
        variant.files().stream()
            .map(file -> "`" + file + "`")
            .collect(Collectors.joining(", ", flavour.isCode() ? flavour.word() + ": " : "", ""));
    return variant.libraries().isEmpty()
        ? files
        : files
            + variant.libraries().stream()
                .map(Library::name)
                .collect(Collectors.joining(", ", " (needs ", ")"));
  }
}
