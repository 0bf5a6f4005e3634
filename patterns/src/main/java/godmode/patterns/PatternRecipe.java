package godmode.patterns;

import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Defines how one pattern is generated. Implementations are found through {@code
 * META-INF/services}. Each is in the package of its {@link Theme}, with its templates in a folder
 * named after the pattern, and the Spring templates in the subfolder {@code spring}.
 */
public interface PatternRecipe {

  /** Returns the pattern's name, files and safety mechanisms. */
  Pattern pattern();
}
