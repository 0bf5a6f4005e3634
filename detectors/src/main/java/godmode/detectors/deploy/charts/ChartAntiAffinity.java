package godmode.detectors.deploy.charts;

import godmode.core.catalog.PublicChart;
import godmode.core.vocabulary.SpreadConstraint;
import godmode.formats.yaml.ConfigNode;
import java.util.Map;
import java.util.Optional;

/**
 * The anti-affinity of a chart's members.
 *
 * @param strength for charts with their own presets
 * @param written affinity or constraints in pod syntax; an empty string if there are none
 */
public record ChartAntiAffinity(Optional<SpreadConstraint> strength, ConfigNode written) {
  private static final Map<String, SpreadConstraint> WORDS =
      Map.of(
          "soft",
          SpreadConstraint.PREFERRED,
          "preferred",
          SpreadConstraint.PREFERRED,
          "hard",
          SpreadConstraint.ONE_EACH,
          "required",
          SpreadConstraint.ONE_EACH,
          "one-each",
          SpreadConstraint.ONE_EACH,
          "true",
          SpreadConstraint.ONE_EACH,
          "none",
          SpreadConstraint.NONE);

  /** The first value that configures it; empty if none is known. */
  static Optional<ChartAntiAffinity> of(PublicChart.Servers servers, ChartValues values) {
    Optional<ChartAntiAffinity> nothing = Optional.empty();
    for (String path : servers.spread()) {
      Optional<ConfigNode> found = values.ifKnown(path);
      if (found.isPresent()) {
        ConfigNode value = found.get();
        String text = value.text().orElse("");
        boolean isTree = !value.entries().isEmpty() || !value.items().isEmpty();
        if (isTree || (!text.isEmpty() && !WORDS.containsKey(text))) {
          return Optional.of(new ChartAntiAffinity(Optional.empty(), value));
        }
        if (!text.isEmpty()) {
          return Optional.of(
              new ChartAntiAffinity(
                  Optional.of(WORDS.getOrDefault(text, SpreadConstraint.NONE)), value));
        }
        nothing = Optional.of(new ChartAntiAffinity(Optional.of(SpreadConstraint.NONE), value));
      }
    }
    return nothing;
  }

  /** Equality ignores the location. */
  @Override
  public boolean equals(Object other) {
    return other instanceof ChartAntiAffinity spread
        && spread.strength.equals(strength)
        && (strength.isPresent() || spread.written.toString().equals(written.toString()));
  }

  @Override
  public int hashCode() {
    return strength.hashCode();
  }
}
