package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds who maintains a chart's template, and the defaults that its lines print. */
final class ChartTemplateDefaults {
  /** A line whose only expression prints one value, possibly through a function. */
  private static final Pattern PRINTED =
      Pattern.compile(
          "[^{]*+\\{\\{-?\\s*+(?:(?:toYaml|quote|int)\\s++)?\\$?\\.Values\\.(?<path>[\\w.]++)[^{]*+");

  private static final Pattern SUBCHART =
      Pattern.compile("(?<parent>(?:.*/)?)charts/(?<name>[^/]+)/templates/.*");

  private ChartTemplateDefaults() {}

  /** Whether the template belongs to a chart that comes from elsewhere, packed or unpacked. */
  static boolean isOfOthers(String template, RepositorySnapshot snapshot) {
    if (template.contains(".tgz/")) {
      return true;
    }
    Matcher subchart = SUBCHART.matcher(template);
    return subchart.matches()
        && snapshot
            .file(subchart.group("parent") + "Chart.yaml")
            .filter(chart -> isFetched(subchart.group("name"), chart))
            .isPresent();
  }

  /** A dependency with an address; a folder beside the chart is one's own. */
  private static boolean isFetched(String name, SourceFile chart) {
    return YamlReader.read(chart).roots().stream()
        .flatMap(root -> root.at("dependencies").stream())
        .flatMap(dependencies -> dependencies.items().stream())
        .filter(one -> written(one, "name").filter(name::equals).isPresent())
        .anyMatch(one -> written(one, "repository").filter(at -> at.contains("://")).isPresent());
  }

  private static Optional<String> written(ConfigNode mapping, String key) {
    return mapping.at(key).map(ConfigNode::written).filter(value -> !value.startsWith("file://"));
  }

  /** By line number, where the default is written that a line of a template prints. */
  static SortedMap<Integer, SourceLocation> of(String text, ConfigNode values) {
    SortedMap<Integer, SourceLocation> defaults = new TreeMap<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      int number = i + 1;
      Matcher printed = PRINTED.matcher(lines.get(i));
      if (printed.matches()) {
        values.get(printed.group("path")).ifPresent(value -> defaults.put(number, value.place()));
      }
    }
    return defaults;
  }
}
