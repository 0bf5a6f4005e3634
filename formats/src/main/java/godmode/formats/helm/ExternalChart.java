package godmode.formats.helm;

import godmode.core.evidence.Environment;
import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A chart that is released and that is not in the repository.
 *
 * @param unit what releases it: the folder of a chart that depends on it, or a file
 * @param chart which one it is
 * @param key what it is called there: its alias, or its name
 * @param release what it is released as; empty where nobody says
 * @param values what configures it, the one that wins first; an unresolved one may set anything
 * @param at where it is asked for
 * @param isAssumed whether nothing names it but a file with values that seem to be for it
 */
public record ExternalChart(
    String unit,
    Environment environment,
    ChartName chart,
    String key,
    String release,
    List<ConfigNode> values,
    SourceLocation at,
    boolean isAssumed) {
  public ExternalChart {
    values = List.copyOf(values);
  }

  /** A chart that is named. */
  public ExternalChart(
      String unit,
      Environment environment,
      ChartName chart,
      String key,
      String release,
      List<ConfigNode> values,
      SourceLocation at) {
    this(unit, environment, chart, key, release, values, at, false);
  }

  public String name() {
    return chart.name();
  }

  /**
   * What the repository sets under a path of the chart's values; unresolved where that cannot be
   * told. A backslash keeps a dot from dividing keys.
   */
  public Optional<ConfigNode> value(String path) {
    for (ConfigNode file : values) {
      ConfigNode current = file;
      boolean hasPath = true;
      for (String key : keys(path)) {
        if (!current.isMapping()) {
          return Optional.of(unreadable(current, path));
        }
        Optional<ConfigNode> next = current.at(key);
        if (next.isEmpty()) {
          hasPath = false;
          break;
        }
        current = next.get();
      }
      if (hasPath) {
        return Optional.of(current);
      }
    }
    return Optional.empty();
  }

  /** What is not known, or stands in the place of a mapping, hides what weaker files set there. */
  private static ConfigNode unreadable(ConfigNode node, String path) {
    return node.isUnresolved()
        ? node
        : ConfigNode.unresolved(node.place(), node.written(), path + " has an unexpected type");
  }

  /** The chart that comes with this one and is configured under a key of its values. */
  public ExternalChart part(String name) {
    List<ConfigNode> partValues = new ArrayList<>();
    for (ConfigNode file : values) {
      if (file.isUnresolved()) {
        partValues.add(file);
      } else {
        file.at(name)
            .filter(part -> part.isMapping() || part.isUnresolved())
            .ifPresent(partValues::add);
      }
    }
    ChartName partChart = new ChartName(name, chart.repository(), Optional.empty());
    return new ExternalChart(unit, environment, partChart, name, release, partValues, at);
  }

  static List<String> keys(String path) {
    if (path.indexOf('\\') < 0) {
      return List.of(path.split("\\.", -1)); // compiles no pattern
    }
    List<String> keys = new ArrayList<>();
    // Splits at the dots that no backslash precedes.
    for (String key : path.split("(?<!\\\\)\\.", -1)) {
      keys.add(key.replace("\\.", "."));
    }
    return keys;
  }
}
