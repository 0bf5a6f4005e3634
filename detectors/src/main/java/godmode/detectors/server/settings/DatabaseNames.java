package godmode.detectors.server.settings;

import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Optional;

/** The database that a setting beside an address names: {@code DB_NAME} beside {@code DB_HOST}. */
public final class DatabaseNames {

  /**
   * Matches the end of a key that holds a database name, such as {@code NAME} or {@code db-name}.
   */
  private static final String NAME_KEY_REGEX =
      "(?i)(db|database|name|db[_.-]?name|database[_.-]?name|schema|keyspace[_.-]?name)";

  private DatabaseNames() {}

  /**
   * The setting that names the database, among those with the same prefix as the address; empty if
   * they name several.
   *
   * @param address the setting that holds the address
   * @param allSettings everything that is set in the same place
   */
  public static Optional<RawSetting> beside(RawSetting address, List<RawSetting> allSettings) {
    // Removes the last word of the key: DB_HOST becomes DB_.
    String prefix = address.key().replaceFirst("[^_.-]*$", "");
    List<RawSetting> candidates =
        allSettings.stream()
            // A key of one word has no prefix that would tie other settings to it.
            .filter(setting -> !prefix.isEmpty() && setting.key().startsWith(prefix))
            .filter(setting -> setting.key().substring(prefix.length()).matches(NAME_KEY_REGEX))
            // Only a plain name counts, and no unresolved variable.
            .filter(
                setting -> setting.value().matches("[\\w$-]+") && !setting.value().contains("$"))
            .toList();
    return candidates.stream().map(RawSetting::value).distinct().count() == 1
        ? Optional.of(candidates.get(0))
        : Optional.empty();
  }
}
