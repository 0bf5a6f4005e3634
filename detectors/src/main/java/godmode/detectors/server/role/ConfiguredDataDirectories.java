package godmode.detectors.server.role;

import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the data folders that a server is configured with. */
public final class ConfiguredDataDirectories {

  /**
   * Matches the keys for data folders, such as {@code PGDATA}, {@code KAFKA_LOG_DIRS} and {@code
   * storage.dbPath}.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?i)(.*[-_.])?(data-?_?dir(ectory)?s?|log[-_.]?dirs?|db-?path|pg-?data|path\\.data"
              + "|storage\\.dbpath|data-?path|store[-_]?dir|data_file_directories)");

  private ConfiguredDataDirectories() {}

  /** Absolute paths only, as the settings have them. */
  public static List<String> in(List<RawSetting> settings) {
    return settings.stream()
        .filter(setting -> KEY.matcher(setting.key()).matches())
        .flatMap(setting -> List.of(setting.value().split(",", -1)).stream())
        .map(folder -> folder.strip().replaceFirst("/+$", ""))
        .filter(folder -> folder.startsWith("/"))
        .toList();
  }
}
