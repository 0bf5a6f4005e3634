package godmode.detectors.deploy.charts;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The effective value of one chart setting.
 *
 * @param value empty if it cannot be determined
 * @param at the deciding value, or the reference to the chart
 * @param isWritten whether the repository's values contributed to it
 * @param gap why it cannot be determined; also empty if the chart has no such setting
 */
public record ResolvedChartValue<T>(
    Optional<T> value, SourceLocation at, boolean isWritten, Optional<String> gap) {
  /**
   * The value that several versions agree on. A configured value implies a version that reads it,
   * so the defaults of the others are ignored.
   *
   * @param all at least one
   */
  static <T> ResolvedChartValue<T> of(List<ResolvedChartValue<T>> all, String chart) {
    List<ResolvedChartValue<T>> written =
        all.stream().filter(ResolvedChartValue::isWritten).toList();
    List<ResolvedChartValue<T>> meant = written.isEmpty() ? all : written;
    Optional<ResolvedChartValue<T>> unknown =
        meant.stream().filter(one -> one.gap().isPresent()).findFirst();
    ResolvedChartValue<T> first = unknown.orElse(meant.get(0));
    boolean agree = meant.stream().allMatch(one -> one.value().equals(first.value()));
    return agree || unknown.isPresent()
        ? first
        : new ResolvedChartValue<>(
            Optional.empty(),
            first.at(),
            first.isWritten(),
            Optional.of("it depends on the version of chart " + chart + ", which is not written"));
  }

  /** Another value that rests on the same values of the chart. */
  public <R> ResolvedChartValue<R> map(Function<T, R> function) {
    return new ResolvedChartValue<>(value.map(function), at, isWritten, gap);
  }

  /** The value as a fact: stated if the repository had a part in it, else the chart's default. */
  public Optional<ObservedValue<T>> fact(Attribute<T> attribute) {
    return value.map(
        known ->
            new ObservedValue<>(
                attribute, known, at, isWritten ? InferenceLevel.STATED : InferenceLevel.DEFAULT));
  }
}
