package godmode.detectors.deploy.charts;

import godmode.core.catalog.PublicChart;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the chart values for one group of pods. */
public final class ChartPodGroup {
  private final ChartServer server;
  private final Function<PublicChart.Servers, Optional<PublicChart.Servers>> group;

  ChartPodGroup(
      ChartServer server, Function<PublicChart.Servers, Optional<PublicChart.Servers>> group) {
    this.server = server;
    this.group = group;
  }

  private <T> ResolvedChartValue<T> ask(
      BiFunction<PublicChart.Servers, ChartValues, Optional<T>> question) {
    return server.resolve(
        values ->
            values.servers().flatMap(group).flatMap(servers -> question.apply(servers, values)));
  }

  /** Whether the chart has such a group. */
  public ResolvedChartValue<Boolean> exists() {
    return ask((servers, values) -> Optional.of(true));
  }

  /** Whether its data outlives its pods. */
  public ResolvedChartValue<Boolean> persistent() {
    return ask(
        (servers, values) ->
            Optional.of(servers.persistent())
                .filter(conditions -> !conditions.isEmpty())
                .map(values::holds));
  }

  /** What keeps its pods on different nodes. */
  public ResolvedChartValue<ChartAntiAffinity> spread() {
    return ask(ChartAntiAffinity::of);
  }

  /** What limits how many of its pods a drain takes at once. */
  public ResolvedChartValue<ChartDisruptionBudget> budget() {
    return ask(ChartDisruptionBudget::of);
  }

  /**
   * The storage class that is written beside the switch for its volumes, or for all of the chart.
   */
  public ResolvedChartValue<String> storageClass() {
    return ask(
        (servers, values) ->
            firstWritten(
                values,
                Stream.concat(
                    beside(servers.persistent())
                        .flatMap(
                            prefix ->
                                Stream.of(prefix + "storageClass", prefix + "storageClassName")),
                    Stream.of("global.storageClass", "global.defaultStorageClass"))));
  }

  /** A value that is written beside its number of pods: {@code podManagementPolicy}. */
  public ResolvedChartValue<String> written(String key) {
    return ask(
        (servers, values) ->
            firstWritten(values, beside(servers.members()).map(prefix -> prefix + key)));
  }

  private static Stream<String> beside(List<String> paths) {
    return paths.stream().map(path -> path.replaceFirst("[^.]*$", ""));
  }

  private static Optional<String> firstWritten(ChartValues values, Stream<String> paths) {
    return paths
        .flatMap(path -> values.ifKnown(path).flatMap(ConfigNode::text).stream())
        .filter(text -> !text.isEmpty())
        .findFirst();
  }
}
