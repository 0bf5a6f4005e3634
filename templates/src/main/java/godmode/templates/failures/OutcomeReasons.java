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
 * The reasons for the harmful and unknown outcomes of a store, which a report prints below the
 * failure table.
 *
 * @param environments the title of its section; empty if the table has no titles
 * @param affects the components that a harmful outcome affects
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
   * Returns the reasons in the order of a table.
   *
   * @param complete whether equal reasons are repeated, and whether the evident outage of a store
   *     with a single member is explained
   */
  public static List<OutcomeReasons> of(FailureTable table, boolean complete) {
    List<OutcomeReasons> allReasons = new ArrayList<>();
    for (FailureTable.Section section : table.sections()) {
      Map<List<String>, OutcomeReasons> reasonsByWording = new LinkedHashMap<>();
      for (FailureTable.Row row : section.rows()) {
        for (StoreAnalysis store : row.stores()) {
          OutcomeReasons storeReasons =
              of(store, table.namesEnvironments() ? section.title() : "", complete);
          if (!storeReasons.reasons.isEmpty()) {
            reasonsByWording.merge(
                complete ? List.of(storeReasons.store) : storeReasons.withoutName(),
                storeReasons,
                OutcomeReasons::and);
          }
        }
      }
      allReasons.addAll(reasonsByWording.values());
    }
    return allReasons;
  }

  /** Leaves out the reasons that one of these risks already states. */
  public static List<OutcomeReasons> besides(List<RiskRow> risks, List<OutcomeReasons> allReasons) {
    return allReasons.stream()
        .map(storeReasons -> storeReasons.besides(risks))
        .filter(storeReasons -> !storeReasons.reasons.isEmpty())
        .toList();
  }

  private OutcomeReasons besides(List<RiskRow> risks) {
    List<Reason> unstatedReasons =
        reasons.stream()
            .filter(reason -> risks.stream().noneMatch(row -> statesReason(row.risk(), reason)))
            .toList();
    return new OutcomeReasons(store, environments, unstatedReasons, affects, alike);
  }

  private boolean statesReason(Risk risk, Reason reason) {
    return risk.components().contains(store)
        && risk.components().containsAll(alike)
        && risk.message().contains(reason.because());
  }

  private static OutcomeReasons of(StoreAnalysis store, String environments, boolean complete) {
    Map<String, Reason> reasons = new LinkedHashMap<>();
    List<String> affects = List.of();
    for (FailureOutcome outcome : store.outcomes()) {
      OutcomeLabel label = OutcomeLabel.of(store, outcome.fault());
      // A single member is obviously down when it fails, but an overlapping update needs
      // explaining.
      boolean isEvident =
          label == OutcomeLabel.DOWN
              && store.members().is(1)
              && !outcome.causes().contains(Cause.UPDATE_OVERLAP);
      if (label.needsReason() && (complete || !isEvident)) {
        reasons
            .computeIfAbsent(
                outcome.because(),
                because ->
                    new Reason(new ArrayList<>(), because, outcome.evidence().stream().findFirst()))
            .faults()
            .add(FaultWords.of(outcome.fault()).name());
        // An unknown outcome is not known to affect anything.
        affects = label == OutcomeLabel.UNKNOWN ? affects : outcome.affects();
      }
    }
    return new OutcomeReasons(
        store.component(), environments, List.copyOf(reasons.values()), affects, List.of());
  }

  /**
   * Returns the reasons without the store's name, so that those of different stores can be equal.
   */
  private List<String> withoutName() {
    // Matches "db" as a whole name, but not in "orders-db".
    Pattern storeNamePattern = Pattern.compile("(?<![\\w-])" + Pattern.quote(store) + "(?![\\w-])");
    return reasons.stream()
        .map(reason -> reason.faults + storeNamePattern.matcher(reason.because).replaceAll(""))
        .toList();
  }

  private OutcomeReasons and(OutcomeReasons other) {
    List<String> alikeStores = new ArrayList<>(alike);
    alikeStores.add(other.store);
    return new OutcomeReasons(store, environments, reasons, affects, alikeStores);
  }
}
