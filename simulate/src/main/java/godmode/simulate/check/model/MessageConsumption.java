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
      new Invariant<>(w -> w.applied < APPLIED_MAX, w -> w.acknowledged && w.applied == 0);

  /** It takes effect, also after a crash. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("the message took effect", w -> w.applied > 0),
          new ReachabilityGoal<>(
              "it was acknowledged after a crash", w -> w.acknowledged && w.crashes > 0));

  @Override
  public State start() {
    return new State(false, false, false, 0, false, 0);
  }

  @Override
  public void moves(State w, Successors<State, ActionKind> out) {
    if (w.down) {
      out.step(
          ActionKind.RESTART, new State(false, false, w.acknowledged, w.applied, false, w.crashes));
      return;
    }
    if (!w.held && !w.acknowledged) {
      out.step(ActionKind.DELIVER, new State(true, false, false, w.applied, false, w.crashes));
    }
    if (w.held) {
      handle(w, out);
    }
    if (w.crashes == 0) {
      out.fault(ActionKind.CRASH, new State(false, false, w.acknowledged, w.applied, true, 1));
    }
  }

  private void handle(State w, Successors<State, ActionKind> out) {
    boolean mayApply = !w.handled && (w.acknowledged || !acknowledgesFirst);
    if (mayApply && inbox && w.applied > 0) {
      out.step(ActionKind.SKIP, new State(true, true, w.acknowledged, w.applied, false, w.crashes));
    } else if (mayApply && w.applied < APPLIED_MAX) {
      out.step(
          ActionKind.APPLY, new State(true, true, w.acknowledged, w.applied + 1, false, w.crashes));
    }
    if (!w.acknowledged && (w.handled || acknowledgesFirst)) {
      out.step(
          ActionKind.ACKNOWLEDGE, new State(true, w.handled, true, w.applied, false, w.crashes));
    }
  }
}
