package godmode.core.review;

import godmode.core.evidence.ChartValueOrigins;
import godmode.core.fact.Attributes;
import godmode.core.fact.FactOrigin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a default of the repository's own chart once, where the value is written. Findings keep
 * their fingerprints and their places in the templates, so baselines and acceptances still match.
 */
final class ChartDefaultFindingMerger {
  private ChartDefaultFindingMerger() {}

  /**
   * Joins the findings of one rule about one chart value into the first of them, and keeps the
   * order.
   */
  static List<Finding> once(List<Finding> findings, ChartValueOrigins valueOrigins) {
    Map<Object, List<Finding>> byCause = new LinkedHashMap<>();
    // Other environments override the value that a template line prints; that is the same cause.
    Map<Object, Object> firstValueOfLine = new HashMap<>();
    for (Finding finding : findings) {
      Optional<SupportingFact> valueFact = firstChartValueFact(finding, valueOrigins);
      Object cause =
          valueFact
              .map(SupportingFact::origin)
              .map(
                  origin ->
                      firstValueOfLine.computeIfAbsent(
                          List.of(finding.rule(), finding.severity(), origin.placeOfUse()),
                          unused -> List.of(finding.rule(), finding.severity(), origin.place())))
              .orElse(finding);
      byCause
          .computeIfAbsent(cause, unused -> new ArrayList<>())
          .add(
              valueFact
                  .map(fact -> finding.restingOn(prepend(fact, finding.supportingFacts())))
                  .orElse(finding));
    }
    return byCause.values().stream().map(ChartDefaultFindingMerger::join).toList();
  }

  /**
   * The first supporting fact that comes from a value of a published chart. A size or a version
   * only describes the circumstances, so it counts only if it is the finding's first fact.
   */
  private static Optional<SupportingFact> firstChartValueFact(
      Finding finding, ChartValueOrigins valueOrigins) {
    for (SupportingFact fact : finding.supportingFacts()) {
      boolean isCircumstance = fact.isOf(Attributes.MEMBERS) || fact.isOf(Attributes.VERSION);
      // A value is written in one place and printed by a template in another.
      if ((!isCircumstance || fact.equals(finding.supportingFacts().get(0)))
          && fact.origin() instanceof FactOrigin.Detected detected
          && valueOrigins.isPublished(detected.at())
          && !detected.place().equals(detected.placeOfUse())) {
        return Optional.of(fact);
      }
    }
    return Optional.empty();
  }

  private static Finding join(List<Finding> sameCause) {
    Finding joined = sameCause.get(0);
    for (Finding finding : sameCause.subList(1, sameCause.size())) {
      joined =
          joined
              .alsoIn(finding.environments())
              .restingOn(
                  Stream.concat(
                          joined.supportingFacts().stream(), finding.supportingFacts().stream())
                      .distinct()
                      .toList());
    }
    List<String> otherSubjects =
        sameCause.stream().map(Finding::subject).distinct().skip(1).toList();
    return otherSubjects.isEmpty()
        ? joined
        : joined.explainedFurther(
            "The same value affects " + String.join(", ", otherSubjects) + ".");
  }

  private static List<SupportingFact> prepend(SupportingFact first, List<SupportingFact> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).distinct().toList();
  }
}
