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

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w.]+)}");

  private ChartResourceNames() {}

  /** The conventional name: release and chart, unless one contains the other. */
  public static String name(ExternalChart chart) {
    Optional<String> override = chart.value("fullnameOverride").flatMap(ConfigNode::text);
    String own =
        chart
            .value("nameOverride")
            .flatMap(ConfigNode::text)
            .filter(text -> !text.isEmpty())
            .orElse(chart.key());
    String both =
        chart.release().contains(own) || chart.release().isEmpty()
            ? chart.release()
            : chart.release() + "-" + own;
    return override.filter(text -> !text.isEmpty()).orElse(both.isEmpty() ? own : both);
  }

  /**
   * All names, the usual one first.
   *
   * @param described further ones, where the catalog knows them
   * @param values what the chart's values are, by path
   */
  static List<String> of(
      ExternalChart chart,
      Optional<List<String>> described,
      Function<String, Optional<String>> values) {
    String name = name(chart);
    Set<String> names = new LinkedHashSet<>(usual(chart));
    for (String pattern : described.orElse(List.of())) {
      filled(pattern, name, chart, values).ifPresent(names::add);
    }
    return new ArrayList<>(names);
  }

  /** The names that nearly all charts give to their workloads and Services. */
  public static List<String> usual(ExternalChart chart) {
    String name = name(chart);
    return Stream.concat(Stream.of(""), SUFFIXES.stream()).map(suffix -> name + suffix).toList();
  }

  private static Optional<String> filled(
      String pattern, String name, ExternalChart chart, Function<String, Optional<String>> values) {
    Matcher matcher = PLACEHOLDER.matcher(pattern);
    StringBuilder filled = new StringBuilder();
    while (matcher.find()) {
      Optional<String> word =
          switch (matcher.group(1)) {
            case "name" -> Optional.of(name);
            case "release" -> Optional.of(chart.release()).filter(text -> !text.isEmpty());
            default -> values.apply(matcher.group(1));
          };
      if (word.isEmpty()) {
        return Optional.empty();
      }
      matcher.appendReplacement(filled, Matcher.quoteReplacement(word.get()));
    }
    return Optional.of(matcher.appendTail(filled).toString());
  }
}
