package godmode.detectors.server.workload;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** How many connections a database server accepts, and how many its clients open. */
public final class ConnectionLimits {
  /**
   * By catalog id, where nothing is set.
   *
   * @see <a
   *     href="https://www.postgresql.org/docs/current/runtime-config-connection.html">PostgreSQL
   *     </a>
   * @see <a href="https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html">MySQL</a>
   */
  private static final Map<String, Integer> STANDARD = Map.of("postgresql", 100, "mysql", 151);

  private static final Pattern POOL =
      Pattern.compile(
          "SPRING_DATASOURCE_HIKARI_MAXIMUM_?POOL_?SIZE|QUARKUS_DATASOURCE_JDBC_MAX_SIZE"
              + "|(KC_)?(DB|DATABASE)_POOL(_MAX)?(_SIZE)?");

  private ConnectionLimits() {}

  /**
   * The limit of a server.
   *
   * @param at where it is said that nothing is set
   */
  public static Optional<ObservedValue<Integer>> of(
      String technology, List<RawSetting> settings, SourceLocation at) {
    Integer standard = STANDARD.get(technology);
    if (standard == null) {
      return Optional.empty();
    }
    Optional<RawSetting> written =
        settings.stream()
            .filter(
                setting ->
                    setting
                        .key()
                        .toLowerCase(Locale.ROOT)
                        .replace('-', '_')
                        .matches("(postgres(ql)?_|mysql_)?max_connections"))
            .findFirst();
    if (written.isEmpty()) {
      return Optional.of(ObservedValue.byDefault(Attributes.MAX_CONNECTIONS, standard, at));
    }
    return written
        .filter(setting -> setting.value().matches("\\d{1,6}"))
        .map(
            setting ->
                ObservedValue.stated(
                    Attributes.MAX_CONNECTIONS, Integer.valueOf(setting.value()), setting.at()));
  }

  /** The size of the pool that a variable gives an application whose sources may be elsewhere. */
  public static Optional<ObservedValue<Integer>> pool(List<RawSetting> settings) {
    return settings.stream()
        .filter(setting -> POOL.matcher(setting.key()).matches())
        .filter(setting -> setting.value().matches("[1-9]\\d{0,3}"))
        .findFirst()
        .map(
            size ->
                ObservedValue.stated(
                    Attributes.POOL_SIZE, Integer.valueOf(size.value()), size.at()));
  }
}
