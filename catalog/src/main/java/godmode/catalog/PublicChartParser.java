package godmode.catalog;

import godmode.core.catalog.ChartVersion;
import godmode.core.catalog.PublicChart;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses a chart description; the module's README describes the keys. */
final class PublicChartParser {
  private PublicChartParser() {}

  static PublicChart chart(String name, String maker, Object written) {
    return new YamlSection("", Map.of(maker, written))
        .optional(maker, in -> chart(name, maker, in))
        .orElseThrow();
  }

  private static PublicChart chart(String name, String maker, YamlSection in) {
    SortedMap<String, List<PublicChart.Default>> defaults =
        in.optional("defaults", PublicChartParser::defaults).orElseGet(TreeMap::new);
    return new PublicChart(
        name,
        maker,
        in.optionalText("technology"),
        in.texts("repositories"),
        ChartVersion.of(in.text("read")),
        in.list("servers", PublicChartParser::servers),
        defaults,
        in.textByWord("settings"),
        in.texts("texts"),
        in.optionalFlag("plain").orElse(false),
        in.texts("aliases"),
        in.textByWord("subcharts"),
        in.list(
            "facts",
            one -> new PublicChart.ConditionalFacts(one.texts("when"), one.textByWord("says"))),
        in.optional("coordinator", one -> chart(name, maker, one)),
        in.provenance());
  }

  private static PublicChart.Servers servers(YamlSection in) {
    return new PublicChart.Servers(
        in.optionalText("from").map(ChartVersion::of).orElse(ChartVersion.FIRST),
        in.texts("when"),
        in.texts("members"),
        in.texts("voters"),
        in.texts("arbiters"),
        in.optionalText("sentinels"),
        in.optionalText("quorum"),
        in.texts("persistent"),
        in.texts("spread"),
        in.optionalText("budget"),
        in.optionalText("shards"),
        in.optionalText("shard-replicas"),
        in.optional("voter-group", PublicChartParser::servers),
        in.texts("any-member"));
  }

  /** One value, or several by the version from which they hold. */
  private static SortedMap<String, List<PublicChart.Default>> defaults(YamlSection in) {
    SortedMap<String, List<PublicChart.Default>> byPath = new TreeMap<>();
    for (String path : in.keys()) {
      byPath.put(
          path,
          in.isMapping(path)
              ? in.textByWord(path).entrySet().stream()
                  .map(one -> standard(one.getKey(), one.getValue()))
                  .sorted(Comparator.comparing(PublicChart.Default::from))
                  .toList()
              : List.of(new PublicChart.Default(ChartVersion.FIRST, in.text(path))));
    }
    return byPath;
  }

  private static PublicChart.Default standard(String from, String value) {
    return new PublicChart.Default(ChartVersion.of(from), value);
  }
}
