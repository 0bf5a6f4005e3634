package godmode.cli;

import godmode.engine.operation.PatternSearch;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;
import godmode.templates.text.WrappedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the list of code patterns that {@code godmode generate} offers, grouped by theme.
 *
 * @param patterns sorted by theme and name
 */
record PatternList(List<Pattern> patterns) {
  private static final int COLUMNS = 80;

  /** Lists only the names, so that all of them fit on a screen. */
  String brief() {
    int themeWidth =
        Stream.of(Theme.values()).mapToInt(it -> PatternSearch.word(it).length()).max().orElse(0);
    StringBuilder lines = new StringBuilder();
    for (Theme theme : Theme.values()) {
      List<Pattern> themePatterns = of(theme);
      if (!themePatterns.isEmpty()) {
        String names = String.join(", ", shortenedNames(themePatterns));
        lines.append(
            WrappedMessage.beside(PatternSearch.word(theme), themeWidth + 2, names, COLUMNS));
      }
    }
    return lines.toString();
  }

  /**
   * Returns the names. Deployment patterns with the same first word, which deploy one product in
   * several ways, become one entry such as {@code etcd-…}.
   */
  private static List<String> shortenedNames(List<Pattern> patterns) {
    Map<String, List<String>> namesByLabel = new LinkedHashMap<>();
    for (Pattern pattern : patterns) {
      boolean isDeployment = pattern.theme() == Theme.DEPLOYMENT;
      String label = isDeployment ? pattern.name().replaceFirst("-.*", "-…") : pattern.name();
      namesByLabel.computeIfAbsent(label, unused -> new ArrayList<>()).add(pattern.name());
    }
    return namesByLabel.entrySet().stream()
        .map(entry -> entry.getValue().size() > 1 ? entry.getKey() : entry.getValue().get(0))
        .toList();
  }

  /** Lists each pattern with its purpose and its languages. */
  String full() {
    int nameWidth = patterns.stream().mapToInt(pattern -> pattern.name().length()).max().orElse(0);
    StringBuilder lines = new StringBuilder();
    for (Theme theme : Theme.values()) {
      List<Pattern> themePatterns = of(theme);
      if (!themePatterns.isEmpty()) {
        lines.append(lines.isEmpty() ? "" : "\n").append(theme.title()).append('\n');
      }
      for (Pattern pattern : themePatterns) {
        String description = pattern.about() + languages(pattern);
        lines.append(
            WrappedMessage.beside("  " + pattern.name(), nameWidth + 4, description, COLUMNS));
      }
    }
    return lines.toString();
  }

  private List<Pattern> of(Theme theme) {
    return patterns.stream().filter(pattern -> pattern.theme() == theme).toList();
  }

  /**
   * Returns the languages of a pattern in parentheses; empty if it exists only in Java, the
   * default, or is a deployment file, which has no language.
   */
  private static String languages(Pattern pattern) {
    return pattern.flavours().equals(Set.of(Flavour.JAVA))
            || pattern.flavours().equals(Set.of(Flavour.DEPLOYMENT))
        ? ""
        : pattern.flavours().stream()
            .map(Flavour::word)
            .collect(Collectors.joining(", ", " (", ")"));
  }
}
