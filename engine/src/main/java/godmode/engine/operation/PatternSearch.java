package godmode.engine.operation;

import godmode.engine.UserError;
import godmode.engine.names.ExplainableNameIndex;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the code patterns of {@code godmode generate} by name, alias, theme or keyword.
 *
 * @param all every pattern, sorted by theme and name
 */
public record PatternSearch(List<Pattern> all) {
  private static final int SUGGESTED_MAX = 6;

  /**
   * Returns the patterns with these names, without duplicates.
   *
   * @throws UserError if a name is unknown
   */
  public List<Pattern> named(List<String> names) {
    return names.stream().map(this::named).distinct().toList();
  }

  private Pattern named(String name) {
    return all.stream()
        .filter(pattern -> pattern.isCalled(name))
        .findFirst()
        .orElseThrow(() -> unknownPatternError(name));
  }

  private UserError unknownPatternError(String name) {
    List<String> similarNames = search(name).stream().map(Pattern::name).toList();
    String suggestions =
        similarNames.stream().limit(SUGGESTED_MAX).collect(Collectors.joining(", "));
    return new UserError(
        "unknown pattern '"
            + name
            + "'; "
            + (similarNames.isEmpty() ? "" : "did you mean " + suggestions)
            + (similarNames.size() > SUGGESTED_MAX ? ", …" : "")
            + (similarNames.isEmpty() ? "" : "? ")
            + "run 'godmode generate --list' to see all patterns");
  }

  /**
   * Returns the patterns that match any of these themes or keywords, without duplicates.
   *
   * @throws UserError if a word matches no pattern
   */
  public List<Pattern> about(List<String> words) {
    List<Pattern> matchingPatterns =
        words.stream()
            .flatMap(
                word ->
                    Optional.of(search(word))
                        .filter(matches -> !matches.isEmpty())
                        .orElseThrow(() -> unknownPatternError(word))
                        .stream())
            .toList();
    return all.stream().filter(matchingPatterns::contains).toList();
  }

  /**
   * Returns the result of the first criterion that matches any pattern: theme, alias, word of the
   * name, part of the name, word of the description, and finally similar spelling.
   */
  private List<Pattern> search(String query) {
    String word = query.toLowerCase(Locale.ROOT);
    return Stream.<Predicate<Pattern>>of(
            pattern -> word(pattern.theme()).equals(word),
            pattern -> pattern.aliases().contains(word),
            pattern -> words(pattern.name()).anyMatch(word::equals),
            // One or two letters occur in too many names.
            pattern -> word.length() > 2 && pattern.name().contains(word),
            pattern -> words(searchableText(pattern)).anyMatch(word::equals))
        .map(criterion -> all.stream().filter(criterion).toList())
        .filter(matches -> !matches.isEmpty())
        .findFirst()
        .orElseGet(() -> withSimilarSpelling(word));
  }

  private List<Pattern> withSimilarSpelling(String word) {
    Optional<String> nearestName =
        ExplainableNameIndex.nearest(word, all.stream().map(Pattern::name).toList());
    List<String> nameWords = all.stream().flatMap(pattern -> words(pattern.name())).toList();
    Optional<String> nearestWord = ExplainableNameIndex.nearest(word, nameWords);
    Predicate<Pattern> isSimilar =
        nearestName.isPresent()
            ? pattern -> pattern.name().equals(nearestName.get())
            : pattern ->
                nearestWord
                    .filter(nameWord -> words(pattern.name()).anyMatch(nameWord::equals))
                    .isPresent();
    return all.stream().filter(isSimilar).toList();
  }

  /** Returns the description of a pattern, followed by the names of its files. */
  private static String searchableText(Pattern pattern) {
    return pattern.variants().values().stream()
        .flatMap(variant -> variant.files().stream())
        .collect(Collectors.joining(" ", pattern.about() + " ", ""));
  }

  private static Stream<String> words(String text) {
    return Arrays.stream(text.toLowerCase(Locale.ROOT).split("[^a-z0-9]+", -1));
  }

  /** Returns the word by which users ask for a theme. */
  public static String word(Theme theme) {
    return theme.name().toLowerCase(Locale.ROOT);
  }
}
