package godmode.catalog;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a technology inherit the settings, spellings and hazards of another whose servers it runs,
 * as Patroni runs PostgreSQL.
 */
final class TechnologyInheritance {
  private static final List<String> SPELLINGS =
      List.of("environment", "options", "below", "patterns");

  private TechnologyInheritance() {}

  /** Adds the inherited entries to the document of a technology. */
  static void add(Map<String, Object> base, Map<String, Object> own) {
    Map<String, Object> hazards = new LinkedHashMap<>(mapping(base.get("hazards")));
    hazards.putAll(mapping(own.get("hazards")));
    if (!hazards.isEmpty()) {
      own.put("hazards", hazards);
    }
    Map<String, Object> spelling = new LinkedHashMap<>(mapping(own.get("written-in")));
    Map<String, Object> ofBase = mapping(base.get("written-in"));
    for (String key : SPELLINGS) {
      List<Object> both =
          Stream.concat(list(spelling.get(key)).stream(), list(ofBase.get(key)).stream())
              .distinct()
              .toList();
      if (!both.isEmpty()) {
        spelling.put(key, both);
      }
    }
    if (!spelling.isEmpty()) {
      own.put("written-in", spelling);
    }
    List<Object> settings = new ArrayList<>(list(own.get("more-settings")));
    List<Object> keys = Stream.concat(keys(own.get("settings")), keys(settings)).toList();
    list(base.get("settings")).stream()
        .filter(setting -> !keys.contains(mapping(setting).get("key")))
        .forEach(settings::add);
    own.put("more-settings", settings);
  }

  private static Stream<Object> keys(@Nullable Object settings) {
    return list(settings).stream()
        .flatMap(setting -> Stream.ofNullable(mapping(setting).get("key")));
  }

  private static Map<String, Object> mapping(@Nullable Object value) {
    Map<String, Object> byText = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> mapping) {
      mapping.forEach((key, one) -> byText.put(String.valueOf(key), one));
    }
    return byText;
  }

  private static List<Object> list(@Nullable Object value) {
    if (value instanceof List<?> several) {
      return List.copyOf(several);
    }
    return value == null ? List.of() : List.of(value);
  }
}
