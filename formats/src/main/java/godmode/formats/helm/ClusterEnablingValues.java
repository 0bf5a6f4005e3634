package godmode.formats.helm;

import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values that switch on the cluster which a chart can run, but does not run by default: three
 * members where its templates provide for several, and its switch for high availability.
 */
final class ClusterEnablingValues {
  private static final int DEPTH_MAX = 3;
  private static final Pattern SWITCH =
      Pattern.compile(
          "(?i)(.*\\.)?(sentinel|ha|ha-?mode|high-?availability|cluster(ing)?|replication|raft)"
              + "\\.enabled");
  private static final Pattern COUNT = Pattern.compile("(.*\\.)?(replicas|replicaCount)");

  /** Templates list the members, or ask whether there are several. */
  private static final Pattern SEVERAL =
      Pattern.compile("(?i)\\b(until|untilStep|gt)\\b[^}\\n]{0,80}replica");

  private static final Pattern HEADLESS = Pattern.compile("clusterIP:\\s*\"?None");
  private static final List<String> MODES =
      List.of("replicaset", "replication", "distributed", "cluster");

  private final String templates;

  /** The templates of the members and of their discovery Services. */
  private final String ofMembers;

  private ClusterEnablingValues(List<String> texts) {
    templates = String.join("\n", texts);
    ofMembers =
        texts.stream()
            .filter(text -> text.contains("StatefulSet") || HEADLESS.matcher(text).find())
            .collect(Collectors.joining("\n"));
  }

  /** For the chart and its own subcharts; empty where none of them has such a mode. */
  static Optional<ConfigNode> of(Chart chart, ChartFinder charts, RepositorySnapshot snapshot) {
    List<ConfigNode.Entry> entries = new ArrayList<>();
    for (ConfigNode dependency : chart.dependencies()) {
      String key = dependency.text("alias").or(() -> dependency.text("name")).orElse("");
      if (dependency.text("repository").orElse("file://").startsWith("file://")) {
        charts
            .dependency(chart, dependency)
            .flatMap(part -> mapping(part.at(), own(part, snapshot)))
            .ifPresent(values -> entries.add(new ConfigNode.Entry(key, values.place(), values)));
      }
    }
    own(chart, snapshot).stream()
        .filter(own -> entries.stream().noneMatch(entry -> entry.key().equals(own.key())))
        .toList()
        .forEach(entries::add);
    return mapping(chart.at(), entries);
  }

  private static List<ConfigNode.Entry> own(Chart chart, RepositorySnapshot snapshot) {
    ClusterEnablingValues mode =
        new ClusterEnablingValues(
            chart.templates().stream()
                .flatMap(path -> snapshot.file(path).flatMap(SourceFile::text).stream())
                .toList());
    return HEADLESS.matcher(mode.templates).find() ? mode.below("", chart.values(), 1) : List.of();
  }

  /** Each changed value is located at the chart's default. */
  private List<ConfigNode.Entry> below(String above, ConfigNode values, int depth) {
    List<ConfigNode.Entry> changed = new ArrayList<>();
    for (ConfigNode.Entry entry : values.entries()) {
      String path = above + entry.key();
      ConfigNode value = entry.value();
      Optional<ConfigNode> other =
          value.isMapping() && depth <= DEPTH_MAX
              ? mapping(value.place(), below(path + ".", value, depth + 1))
              : value
                  .text()
                  .flatMap(text -> changed(path, text))
                  .map(text -> ConfigNode.scalar(value.place(), text, false));
      other.ifPresent(one -> changed.add(new ConfigNode.Entry(entry.key(), entry.keyPlace(), one)));
    }
    return changed;
  }

  private Optional<String> changed(String path, String value) {
    Stream<String> changed =
        switch (value) {
          case "false" -> Stream.of("true").filter(on -> SWITCH.matcher(path).matches());
          case "1" ->
              Stream.of("3")
                  .filter(three -> COUNT.matcher(path).matches())
                  .filter(three -> ofMembers.contains(".Values." + path))
                  .filter(three -> SEVERAL.matcher(templates).find());
          case "standalone" -> MODES.stream().filter(mode -> templates.contains('"' + mode + '"'));
          default -> Stream.empty();
        };
    return changed.findFirst();
  }

  private static Optional<ConfigNode> mapping(SourceLocation at, List<ConfigNode.Entry> entries) {
    return entries.isEmpty() ? Optional.empty() : Optional.of(ConfigNode.mapping(at, entries));
  }
}
