package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * A write that passes through the operating system's cache to a disk, on machines that share a
 * power supply.
 *
 * @param flushesFirst whether the write is acknowledged only after fsync
 */
public record UnflushedLog(boolean flushesFirst)
    implements Model<UnflushedLog.State, UnflushedLog.ActionKind> {

  /** The kinds of action. */
  public enum ActionKind {
    SEND,
    WRITE,
    FLUSH,
    ACKNOWLEDGE,
    LOSE_POWER,
    START
  }

  /** Where the write is. */
  public enum Write {
    NOT_SENT,
    SENT,
    IN_MEMORY,
    ON_DISK,
    GONE
  }

  /** The state. */
  public record State(Write write, boolean acknowledged, boolean down, boolean crashed) {}

  /** An acknowledged write is not lost. */
  public static final Invariant<State> DURABLE =
      Invariant.always(w -> !(w.acknowledged && w.write == Write.GONE));

  /** It is acknowledged, and the power fails. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("a write was acknowledged", State::acknowledged),
          new ReachabilityGoal<>("the power failed after that", w -> w.acknowledged && w.crashed));

  @Override
  public State start() {
    return new State(Write.NOT_SENT, false, false, false);
  }

  @Override
  public void moves(State w, Successors<State, ActionKind> out) {
    if (w.down) {
      out.step(ActionKind.START, new State(w.write, w.acknowledged, false, true));
      return;
    }
    switch (w.write) {
      case NOT_SENT -> out.step(ActionKind.SEND, new State(Write.SENT, false, false, w.crashed));
      case SENT -> out.step(ActionKind.WRITE, new State(Write.IN_MEMORY, false, false, w.crashed));
      case IN_MEMORY ->
          out.step(ActionKind.FLUSH, new State(Write.ON_DISK, w.acknowledged, false, w.crashed));
      case ON_DISK, GONE -> {}
    }
    boolean answers = w.write == Write.ON_DISK || (w.write == Write.IN_MEMORY && !flushesFirst);
    if (answers && !w.acknowledged) {
      out.step(ActionKind.ACKNOWLEDGE, new State(w.write, true, false, w.crashed));
    }
    if (!w.crashed) {
      boolean lost = w.write == Write.IN_MEMORY || w.write == Write.SENT;
      out.fault(
          ActionKind.LOSE_POWER,
          new State(lost ? Write.GONE : w.write, w.acknowledged, true, true));
    }
  }
}
