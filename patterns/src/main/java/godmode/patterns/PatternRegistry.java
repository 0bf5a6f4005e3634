package godmode.patterns;

import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The patterns that can be generated. */
public final class PatternRegistry {
  private PatternRegistry() {}

  /** Returns all patterns on the class path, sorted by theme and name. */
  public static List<Pattern> onClassPath() {
    return ServiceLoader.load(PatternRecipe.class).stream()
        .map(recipe -> recipe.get().pattern())
        .sorted(Comparator.comparing(Pattern::theme).thenComparing(Pattern::name))
        .toList();
  }

  /** Returns the patterns that are available in a flavor. */
  public static List<Pattern> in(Flavour flavour) {
    return onClassPath().stream().filter(pattern -> pattern.flavours().contains(flavour)).toList();
  }

  /** Returns the pattern with this name. */
  public static Optional<Pattern> named(String name) {
    return onClassPath().stream().filter(pattern -> pattern.name().equals(name)).findFirst();
  }
}
