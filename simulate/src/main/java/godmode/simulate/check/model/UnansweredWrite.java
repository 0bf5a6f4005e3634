package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * A client that sends one write over a connection that may break once while the write is under way.
 *
 * @param waits whether the client waits for an answer, and sends again when the connection breaks
 */
public record UnansweredWrite(boolean waits)
    implements Model<UnansweredWrite.State, UnansweredWrite.ActionKind> {

  /** The kinds of action. */
  public enum ActionKind {
    SEND,
    BREAK,
    STORE,
    TAKE_FOR_DONE
  }

  /** Where the write is. */
  public enum Write {
    NOT_SENT,
    UNDER_WAY,
    LOST,
    STORED
  }

  /**
   * The state.
   *
   * @param done whether the client takes the write for done
   * @param broken whether the connection has broken
   */
  public record State(Write write, boolean done, boolean broken) {}

  /** A write that the client considers complete is stored, or will be. */
  public static final Invariant<State> KEPT =
      Invariant.always(w -> !(w.done && w.write == Write.LOST));

  /** The client goes on, also after the connection broke. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("a write was taken for done", State::done),
          new ReachabilityGoal<>("the connection broke", State::broken));

  @Override
  public State start() {
    return new State(Write.NOT_SENT, false, false);
  }

  @Override
  public void moves(State w, Successors<State, ActionKind> out) {
    boolean again = waits && w.write == Write.LOST;
    if (w.write == Write.NOT_SENT || again) {
      out.step(ActionKind.SEND, new State(Write.UNDER_WAY, w.done, w.broken));
    }
    if (w.write == Write.UNDER_WAY) {
      out.step(ActionKind.STORE, new State(Write.STORED, w.done, w.broken));
      if (!w.broken) {
        out.fault(ActionKind.BREAK, new State(Write.LOST, w.done, true));
      }
    }
    boolean answered = waits ? w.write == Write.STORED : w.write != Write.NOT_SENT;
    if (answered && !w.done) {
      out.step(ActionKind.TAKE_FOR_DONE, new State(w.write, true, w.broken));
    }
  }
}
