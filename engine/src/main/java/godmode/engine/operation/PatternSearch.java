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
 * Finds patterns by what people call them.
 *
 * @param all by theme and name
 */
public record PatternSearch(List<Pattern> all) {
  private static final int SUGGESTED_MAX = 6;

  /**
   * Those of these names, each once.
   *
   * @throws UserError if one has another name
   */
  public List<Pattern> named(List<String> names) {
    return names.stream().map(this::named).distinct().toList();
  }

  private Pattern named(String name) {
    return all.stream()
        .filter(pattern -> pattern.isCalled(name))
        .findFirst()
        .orElseThrow(() -> unknown(name));
  }

  private UserError unknown(String name) {
    List<String> meant = like(name).stream().map(Pattern::name).toList();
    String some = meant.stream().limit(SUGGESTED_MAX).collect(Collectors.joining(", "));
    return new UserError(
        "unknown pattern '"
            + name
            + "'; "
            + (meant.isEmpty() ? "" : "did you mean " + some)
            + (meant.size() > SUGGESTED_MAX ? ", …" : "")
            + (meant.isEmpty() ? "" : "? ")
            + "run 'godmode generate --list' to see all patterns");
  }

  /**
   * Those of these themes or words, each once.
   *
   * @throws UserError if a word finds none
   */
  public List<Pattern> about(List<String> words) {
    List<Pattern> found =
        words.stream()
            .flatMap(
                word ->
                    Optional.of(like(word))
                        .filter(some -> !some.isEmpty())
                        .orElseThrow(() -> unknown(word))
                        .stream())
            .toList();
    return all.stream().filter(found::contains).toList();
  }

  /**
   * By theme, by name and other names, by words and parts of them, by what they say, by letters.
   */
  private List<Pattern> like(String asked) {
    String word = asked.toLowerCase(Locale.ROOT);
    return Stream.<Predicate<Pattern>>of(
            pattern -> word(pattern.theme()).equals(word),
            pattern -> pattern.aliases().contains(word),
            pattern -> words(pattern.name()).anyMatch(word::equals),
            pattern -> word.length() > 2 && pattern.name().contains(word),
            pattern -> words(text(pattern)).anyMatch(word::equals))
        .map(likeness -> all.stream().filter(likeness).toList())
        .filter(some -> !some.isEmpty())
        .findFirst()
        .orElseGet(() -> misspelt(word));
  }

  private List<Pattern> misspelt(String word) {
    Optional<String> name =
        ExplainableNameIndex.nearest(word, all.stream().map(Pattern::name).toList());
    List<String> parts = all.stream().flatMap(pattern -> words(pattern.name())).toList();
    Optional<String> part = ExplainableNameIndex.nearest(word, parts);
    Predicate<Pattern> near =
        name.isPresent()
            ? pattern -> pattern.name().equals(name.get())
            : pattern ->
                part.filter(one -> words(pattern.name()).anyMatch(one::equals)).isPresent();
    return all.stream().filter(near).toList();
  }

  /** What it is about, and what its files are called. */
  private static String text(Pattern pattern) {
    return pattern.variants().values().stream()
        .flatMap(variant -> variant.files().stream())
        .collect(Collectors.joining(" ", pattern.about() + " ", ""));
  }

  private static Stream<String> words(String text) {
    return Arrays.stream(text.toLowerCase(Locale.ROOT).split("[^a-z0-9]+", -1));
  }

  /** A theme as one asks for it. */
  public static String word(Theme theme) {
    return theme.name().toLowerCase(Locale.ROOT);
  }
}
