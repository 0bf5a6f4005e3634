package godmode.simulate.check.explore;

import godmode.core.review.Counterexample.Step;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The generic description of a model, without a system's names.
 *
 * @param ending describes the violation in a final state, including a deadlock
 */
public record ScenarioText<W, A>(
    String claim, List<String> bounds, Words<W, A> words, BiFunction<W, Boolean, String> ending)
    implements ScenarioNarrator<W, A> {
  public ScenarioText {
    bounds = List.copyOf(bounds);
  }

  /** Describes an action. */
  @FunctionalInterface
  public interface Words<W, A> {
    StepText tell(W before, A action, W after);
  }

  /** The actor, action, target and state change of a step. */
  public record StepText(String actor, String action, String target, String change) {
    /** A local step. */
    public static StepText of(String actor, String action) {
      return new StepText(actor, action, "", "");
    }

    /** A step with a target. */
    public static StepText to(String actor, String action, String target) {
      return new StepText(actor, action, target, "");
    }

    /** A copy with a state change. */
    public StepText with(String newChange) {
      return new StepText(actor, action, target, newChange);
    }
  }

  @Override
  public Step describe(W before, A action, W after, boolean fault) {
    StepText text = words.tell(before, action, after);
    return new Step(text.actor(), text.action(), text.target(), text.change(), fault);
  }

  @Override
  public String ending(W last, boolean stuck) {
    return ending.apply(last, stuck);
  }
}
