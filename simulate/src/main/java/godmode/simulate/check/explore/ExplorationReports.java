package godmode.simulate.check.explore;

import godmode.core.review.Counterexample;
import godmode.core.review.CounterexampleFinder.Budget;
import godmode.core.review.CounterexampleSearchResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes search results in the terms of their scenarios. */
public final class ExplorationReports {
  private ExplorationReports() {}

  /** Runs a search and describes its result. */
  public static <W extends Record, A> CounterexampleSearchResult search(
      Scenario<W, A> scenario, Budget budget) {
    ScenarioNarrator<W, A> telling = scenario.narrator();
    ExplorationResult<W, A> end =
        scenario
            .packed()
            .map(packed -> PackedExplorer.explore(scenario, packed, budget))
            .orElseGet(() -> Explorer.explore(scenario, budget));
    if (end instanceof ExplorationResult.Counterexample<W, A> found) {
      return new CounterexampleSearchResult.Found(
          told(found, telling, /* endsInViolation= */ true));
    }
    if (end instanceof ExplorationResult.Exhausted<W, A> all) {
      List<String> reached =
          new ArrayList<>(scenario.goals().stream().map(ReachabilityGoal::name).toList());
      reached.removeAll(all.missed());
      return new CounterexampleSearchResult.Exhausted(
          telling.claim(), telling.bounds(), all.states(), reached);
    }
    ExplorationResult.BudgetSpent<W, A> spent = (ExplorationResult.BudgetSpent<W, A>) end;
    return new CounterexampleSearchResult.BudgetSpent(
        telling.claim(), telling.bounds(), spent.states(), spent.depth(), spent.limit());
  }

  /**
   * Replays one execution.
   *
   * @param token the choices, as a counterexample names them
   */
  public static <W extends Record, A> Optional<Counterexample> replay(
      Scenario<W, A> scenario, String token) {
    return Explorer.replay(scenario, token)
        .map(
            found -> {
              boolean wrong = found.stuck() || !scenario.property().holds().test(found.last());
              return told(found, scenario.narrator(), wrong);
            });
  }

  private static <W extends Record, A> Counterexample told(
      ExplorationResult.Counterexample<W, A> found,
      ScenarioNarrator<W, A> telling,
      boolean endsInViolation) {
    return new Counterexample(
        telling.claim(),
        found.schedule().stream()
            .map(t -> telling.describe(t.before(), t.action(), t.after(), t.fault()))
            .toList(),
        endsInViolation
            ? telling.ending(found.last(), found.stuck())
            : "Nothing is wrong after these steps.",
        telling.bounds(),
        found.states(),
        found.token(),
        endsInViolation);
  }
}
