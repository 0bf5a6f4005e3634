package godmode.core.catalog;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Parses boolean settings such as {@code yes}, {@code on} and {@code 1}. */
public final class BooleanSettingParser {
  private static final Set<String> ON = Set.of("true", "yes", "on", "1", "enabled");
  private static final Set<String> OFF = Set.of("false", "no", "off", "0", "disabled");

  private BooleanSettingParser() {}

  /** Parses a boolean setting; empty if the text is not one. */
  public static Optional<Boolean> of(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    return Optional.of(ON.contains(word)).filter(on -> on || OFF.contains(word));
  }

  /** Whether two strings are equal, or denote the same boolean value. */
  public static boolean isSame(String one, String other) {
    return one.strip().equalsIgnoreCase(other.strip())
        || (of(one).isPresent() && of(one).equals(of(other)));
  }
}
