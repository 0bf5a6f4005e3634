package godmode.engine.fix;

import godmode.core.catalog.DocumentedSetting;
import godmode.core.catalog.Technology;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Names the environment variable for a setting. Each image has its own. */
record SettingVariables(Technology technology, String key) {
  /** Their images turn every variable into a setting. Others read only documented variables. */
  private static final Set<String> ANY_VARIABLE =
      Set.of("kafka", "kafka-connect", "etcd", "keycloak", "elasticsearch", "opensearch", "pulsar");

  /**
   * The variable that the image is known to read.
   *
   * @param hasSettings whether the file already gives the server settings that the catalog knows
   * @param neighbor the key that the new one will stand beside
   */
  Optional<String> known(
      Optional<String> image, boolean hasSettings, String neighbor, String text) {
    List<String> images = technology.fingerprints().images();
    Optional<String> name =
        image.map(it -> it.replaceFirst("^([^/]*\\.[^/]*/)?(library/)?([^:@]*).*", "$3"));
    if (!ANY_VARIABLE.contains(technology.id())) { // the catalog documents its first image
      return documented().filter(unused -> name.equals(images.stream().findFirst()));
    }
    boolean isCustom =
        name.filter(it -> !images.contains(it) && !it.startsWith("bitnami")).isPresent();
    return isCustom && !hasSettings
        ? Optional.empty()
        : byPattern(neighbor, text).or(this::documented);
  }

  /** For a server that has variables or nothing, and a setting for which no image documents one. */
  Optional<String> guess(String neighbor, String text) {
    return neighbor.matches("[A-Z0-9_]*") && documented().isEmpty()
        ? byPattern(neighbor, text)
            .or(() -> technology.spelling().environment().stream().findFirst().map(this::fill))
        : Optional.empty();
  }

  private Optional<String> documented() {
    return technology.setting(key).flatMap(DocumentedSetting::environment);
  }

  private Optional<String> byPattern(String neighbor, String text) {
    List<String> patterns = technology.spelling().environment();
    return patterns.stream()
        .filter(it -> neighbor.startsWith(start(it)))
        .findFirst()
        .or(() -> patterns.stream().filter(it -> text.contains(start(it))).findFirst())
        .or(() -> patterns.size() == 1 ? Optional.of(patterns.get(0)) : Optional.empty())
        .map(this::fill);
  }

  private String fill(String pattern) {
    String upper = key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    return pattern.replace("{KEY}", upper).replace("{key}", key);
  }

  private static String start(String pattern) {
    return pattern.substring(0, pattern.indexOf('{'));
  }
}
