package godmode.detectors.deploy.charts;

import godmode.core.catalog.ChartVersion;
import godmode.core.catalog.PublicChart;
import godmode.core.catalog.SourceCitations;
import godmode.core.catalog.Technology;
import godmode.formats.helm.ExternalChart;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes a chart that is not in the catalog by the value names that nearly all charts share. */
final class UncatalogedChartDescription {
  private UncatalogedChartDescription() {}

  /** Only values that the repository writes count: the defaults of such a chart are unknown. */
  static PublicChart of(ExternalChart chart, Technology technology) {
    PublicChart.Servers servers =
        new PublicChart.Servers(
            ChartVersion.FIRST,
            List.of(),
            firstConfigured(chart, "replicaCount", "replicas"),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            firstConfigured(
                chart,
                "persistence.enabled",
                "persistence.data.enabled",
                "persistentVolume.enabled"),
            List.of("affinity", "topologySpreadConstraints", "podAntiAffinityPreset"),
            firstConfigured(chart, "pdb", "podDisruptionBudget").stream().findFirst(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    return new PublicChart(
        chart.name(),
        "",
        Optional.of(technology.id()),
        List.of(),
        ChartVersion.FIRST,
        List.of(servers),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        false,
        List.of(),
        new TreeMap<>(),
        List.of(),
        Optional.empty(),
        new SourceCitations(List.of(), true, Optional.empty()));
  }

  /** Returns the first of the paths that the repository sets, as a list of at most one. */
  private static List<String> firstConfigured(ExternalChart chart, String... paths) {
    return Stream.of(paths)
        .filter(path -> chart.value(path).filter(value -> !value.isUnresolved()).isPresent())
        .limit(1)
        .toList();
  }
}
