package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * A consumer of one message, which the broker delivers until it is acknowledged. The consumer may
 * crash between any two steps; what it applied stays applied.
 *
 * @param acknowledgesFirst whether it acknowledges before it applies
 * @param inbox whether it records the message in the transaction that applies it, and checks that
 *     record first
 */
public record MessageConsumption(boolean acknowledgesFirst, boolean inbox)
    implements Model<MessageConsumption.State, MessageConsumption.ActionKind> {
  private static final int APPLIED_MAX = 2;

  /** The kinds of action. */
  public enum ActionKind {
    DELIVER,
    APPLY,
    SKIP,
    ACKNOWLEDGE,
    CRASH,
    RESTART
  }

  /**
   * The state.
   *
   * @param held whether the consumer has the message in its memory
   * @param handled whether it has dealt with it since it was delivered
   * @param acknowledged whether the broker has forgotten it
   * @param applied how often it took effect, up to 2
   */
  public record State(
      boolean held,
      boolean handled,
      boolean acknowledged,
      int applied,
      boolean down,
      int crashes) {}

  /** The message takes effect exactly once. */
  public static final Invariant<State> ONCE =
      new Invariant<>(
          state -> state.applied < APPLIED_MAX, state -> state.acknowledged && state.applied == 0);

  /** It takes effect, also after a crash. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("the message took effect", state -> state.applied > 0),
          new ReachabilityGoal<>(
              "it was acknowledged after a crash",
              state -> state.acknowledged && state.crashes > 0));

  @Override
  public State start() {
    return new State(false, false, false, 0, false, 0);
  }

  @Override
  public void moves(State state, Successors<State, ActionKind> out) {
    if (state.down) {
      out.step(
          ActionKind.RESTART,
          new State(false, false, state.acknowledged, state.applied, false, state.crashes));
      return;
    }
    if (!state.held && !state.acknowledged) {
      out.step(
          ActionKind.DELIVER, new State(true, false, false, state.applied, false, state.crashes));
    }
    if (state.held) {
      handle(state, out);
    }
    if (state.crashes == 0) {
      out.fault(
          ActionKind.CRASH, new State(false, false, state.acknowledged, state.applied, true, 1));
    }
  }

  private void handle(State state, Successors<State, ActionKind> out) {
    boolean mayApply = !state.handled && (state.acknowledged || !acknowledgesFirst);
    if (mayApply && inbox && state.applied > 0) {
      out.step(
          ActionKind.SKIP,
          new State(true, true, state.acknowledged, state.applied, false, state.crashes));
    } else if (mayApply && state.applied < APPLIED_MAX) {
      out.step(
          ActionKind.APPLY,
          new State(true, true, state.acknowledged, state.applied + 1, false, state.crashes));
    }
    if (!state.acknowledged && (state.handled || acknowledgesFirst)) {
      out.step(
          ActionKind.ACKNOWLEDGE,
          new State(true, state.handled, true, state.applied, false, state.crashes));
    }
  }
}
