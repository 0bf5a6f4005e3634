package godmode.templates.failures;

import godmode.core.fact.SourceLocation;
import godmode.core.failure.Cause;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.FaultWords;
import godmode.core.failure.StoreAnalysis;
import godmode.core.risk.Risk;
import godmode.core.wording.OutcomeLabel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The reasons for the harmful and unknown outcomes of a store.
 *
 * @param environments the title of its section; empty if the table has no titles
 * @param alike further stores of the section with the same reasons
 */
public record OutcomeReasons(
    String store,
    String environments,
    List<Reason> reasons,
    List<String> affects,
    List<String> alike) {

  /**
   * One reason, which may explain several faults.
   *
   * @param faults the short names of their columns
   */
  public record Reason(List<String> faults, String because, Optional<SourceLocation> at) {}

  /**
   * The reasons in the order of a table.
   *
   * @param complete whether equal reasons are repeated, and whether it is explained that a single
   *     member is down while it is away
   */
  public static List<OutcomeReasons> of(FailureTable table, boolean complete) {
    List<OutcomeReasons> all = new ArrayList<>();
    for (FailureTable.Section section : table.sections()) {
      Map<List<String>, OutcomeReasons> folded = new LinkedHashMap<>();
      for (FailureTable.Row row : section.rows()) {
        for (StoreAnalysis store : row.stores()) {
          OutcomeReasons its =
              of(store, table.namesEnvironments() ? section.title() : "", complete);
          if (!its.reasons.isEmpty()) {
            folded.merge(
                complete ? List.of(its.store) : its.withoutName(), its, OutcomeReasons::and);
          }
        }
      }
      all.addAll(folded.values());
    }
    return all;
  }

  /** The reasons that none of these risks gives. */
  public static List<OutcomeReasons> besides(List<RiskRow> risks, List<OutcomeReasons> all) {
    return all.stream().map(it -> it.besides(risks)).filter(it -> !it.reasons.isEmpty()).toList();
  }

  private OutcomeReasons besides(List<RiskRow> risks) {
    List<Reason> rest =
        reasons.stream()
            .filter(reason -> risks.stream().noneMatch(row -> gives(row.risk(), reason)))
            .toList();
    return new OutcomeReasons(store, environments, rest, affects, alike);
  }

  private boolean gives(Risk risk, Reason reason) {
    return risk.components().contains(store)
        && risk.components().containsAll(alike)
        && risk.message().contains(reason.because());
  }

  private static OutcomeReasons of(StoreAnalysis store, String environments, boolean complete) {
    Map<String, Reason> reasons = new LinkedHashMap<>();
    List<String> affects = List.of();
    for (FailureOutcome outcome : store.outcomes()) {
      OutcomeLabel label = OutcomeLabel.of(store, outcome.fault());
      boolean evident =
          label == OutcomeLabel.DOWN
              && store.members().is(1)
              && !outcome.causes().contains(Cause.UPDATE_OVERLAP);
      if (label.needsReason() && (complete || !evident)) {
        reasons
            .computeIfAbsent(
                outcome.because(),
                it -> new Reason(new ArrayList<>(), it, outcome.evidence().stream().findFirst()))
            .faults()
            .add(FaultWords.of(outcome.fault()).name());
        affects = label == OutcomeLabel.UNKNOWN ? affects : outcome.affects();
      }
    }
    return new OutcomeReasons(
        store.component(), environments, List.copyOf(reasons.values()), affects, List.of());
  }

  private List<String> withoutName() {
    Pattern name = Pattern.compile("(?<![\\w-])" + Pattern.quote(store) + "(?![\\w-])");
    return reasons.stream().map(it -> it.faults + name.matcher(it.because).replaceAll("")).toList();
  }

  private OutcomeReasons and(OutcomeReasons other) {
    List<String> all = new ArrayList<>(alike);
    all.add(other.store);
    return new OutcomeReasons(store, environments, reasons, affects, all);
  }
}
