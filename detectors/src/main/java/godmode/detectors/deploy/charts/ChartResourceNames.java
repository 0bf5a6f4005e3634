package godmode.detectors.deploy.charts;

import godmode.formats.helm.ExternalChart;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the names of a chart's workloads and Services. */
public final class ChartResourceNames {
  /** The suffixes that charts append to their name for the Services of one server. */
  private static final List<String> SUFFIXES =
      List.of("-headless", "-hl", "-master", "-primary", "-client", "-read", "-replicas");

  /**
   * Matches a placeholder in a name of the catalog; group 1 is {@code name}, {@code release} or the
   * path of a value.
   */
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w.]+)}");

  private ChartResourceNames() {}

  /** The conventional name: release and chart, unless one contains the other. */
  public static String name(ExternalChart chart) {
    Optional<String> override = chart.value("fullnameOverride").flatMap(ConfigNode::text);
    // The key of a chart is its alias in the parent chart, or else its name.
    String chartName =
        chart
            .value("nameOverride")
            .flatMap(ConfigNode::text)
            .filter(text -> !text.isEmpty())
            .orElse(chart.key());
    // This is the rule of the "fullname" helper that "helm create" generates.
    String combinedName =
        chart.release().contains(chartName) || chart.release().isEmpty()
            ? chart.release()
            : chart.release() + "-" + chartName;
    return override
        .filter(text -> !text.isEmpty())
        .orElse(combinedName.isEmpty() ? chartName : combinedName);
  }

  /**
   * Returns all names, the usual one first.
   *
   * @param catalogPatterns further names with placeholders, where the catalog knows them
   * @param valueAtPath gives the chart's value at a path
   */
  static List<String> of(
      ExternalChart chart,
      Optional<List<String>> catalogPatterns,
      Function<String, Optional<String>> valueAtPath) {
    String name = name(chart);
    Set<String> names = new LinkedHashSet<>(usual(chart));
    for (String pattern : catalogPatterns.orElse(List.of())) {
      fillPlaceholders(pattern, name, chart, valueAtPath).ifPresent(names::add);
    }
    return new ArrayList<>(names);
  }

  /** The names that nearly all charts give to their workloads and Services. */
  public static List<String> usual(ExternalChart chart) {
    String name = name(chart);
    return Stream.concat(Stream.of(""), SUFFIXES.stream()).map(suffix -> name + suffix).toList();
  }

  private static Optional<String> fillPlaceholders(
      String pattern,
      String name,
      ExternalChart chart,
      Function<String, Optional<String>> valueAtPath) {
    Matcher matcher = PLACEHOLDER.matcher(pattern);
    StringBuilder filled = new StringBuilder();
    while (matcher.find()) {
      Optional<String> replacement =
          switch (matcher.group(1)) {
            case "name" -> Optional.of(name);
            case "release" -> Optional.of(chart.release()).filter(text -> !text.isEmpty());
            default -> valueAtPath.apply(matcher.group(1));
          };
      if (replacement.isEmpty()) {
        return Optional.empty();
      }
      matcher.appendReplacement(filled, Matcher.quoteReplacement(replacement.get()));
    }
    return Optional.of(matcher.appendTail(filled).toString());
  }
}
