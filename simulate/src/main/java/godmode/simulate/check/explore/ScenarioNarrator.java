package godmode.simulate.check.explore;

import godmode.core.review.Counterexample;
import java.util.List;

/** Describes a model's actions using the names of the reviewed system. */
public interface ScenarioNarrator<W, A> {
  /** The guarantee, as a sentence. */
  String claim();

  /** The bounds of the search, as clauses: {@code 3 copies}, {@code 1 broker away}. */
  List<String> bounds();

  /** One move as actor, action and change. */
  Counterexample.Step describe(W before, A action, W after, boolean fault);

  /**
   * Describes the violation in the final state, as a sentence.
   *
   * @param stuck whether it is a deadlock
   */
  String ending(W last, boolean stuck);
}
