package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * A service that updates its database and publishes a message. It may crash between any two steps,
 * and restarts with only its database.
 *
 * @param way how the write and the message are coordinated
 */
public record DualWrite(Strategy way) implements Model<DualWrite.State, DualWrite.ActionKind> {

  /** How the write and the message are coordinated. */
  public enum Strategy {
    /** First the database, then the broker. */
    DATABASE_THEN_BROKER,
    /** First the broker, then the database. */
    BROKER_THEN_DATABASE,
    /** The message is written in the transaction of the change, and a relay publishes it. */
    OUTBOX
  }

  /** The kinds of action. */
  public enum ActionKind {
    ASK,
    CHANGE,
    CHANGE_AND_NOTE,
    PUBLISH,
    RELAY,
    MARK_SENT,
    CRASH,
    RESTART
  }

  /**
   * The state.
   *
   * @param asked whether the request is in the memory of the service
   * @param noted whether the outbox has a message that is not marked as sent
   * @param published how often the broker got the message, up to 2
   * @param crashes so far, at most 1
   */
  public record State(
      boolean asked, boolean changed, boolean noted, int published, boolean down, int crashes) {}

  /** The system never comes to rest with only one of the two done. */
  public static final Invariant<State> BOTH_OR_NEITHER =
      new Invariant<>(w -> true, w -> w.changed != (w.published > 0));

  /** Both happen, also after a crash. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("both happened", w -> w.changed && w.published > 0),
          new ReachabilityGoal<>("the service crashed", w -> w.crashes > 0));

  @Override
  public State start() {
    return new State(false, false, false, 0, false, 0);
  }

  @Override
  public void moves(State w, Successors<State, ActionKind> out) {
    if (w.down) {
      out.step(
          ActionKind.RESTART, new State(false, w.changed, w.noted, w.published, false, w.crashes));
      return;
    }
    if (!w.asked && !w.changed && w.published == 0 && w.crashes == 0) {
      out.step(ActionKind.ASK, new State(true, false, false, 0, false, 0));
    }
    if (w.asked) {
      serve(w, out);
    }
    if (w.noted) {
      if (w.published < 2) {
        out.step(
            ActionKind.RELAY,
            new State(w.asked, w.changed, true, w.published + 1, false, w.crashes));
      }
      if (w.published > 0) {
        out.step(
            ActionKind.MARK_SENT,
            new State(w.asked, w.changed, false, w.published, false, w.crashes));
      }
    }
    if (w.crashes == 0) {
      out.fault(ActionKind.CRASH, new State(false, w.changed, w.noted, w.published, true, 1));
    }
  }

  private void serve(State w, Successors<State, ActionKind> out) {
    switch (way) {
      case OUTBOX -> {
        if (!w.changed) {
          out.step(
              ActionKind.CHANGE_AND_NOTE,
              new State(true, true, true, w.published, false, w.crashes));
        }
      }
      case DATABASE_THEN_BROKER -> {
        if (!w.changed) {
          out.step(ActionKind.CHANGE, new State(true, true, false, 0, false, w.crashes));
        } else if (w.published == 0) {
          out.step(ActionKind.PUBLISH, new State(true, true, false, 1, false, w.crashes));
        }
      }
      case BROKER_THEN_DATABASE -> {
        if (w.published == 0) {
          out.step(ActionKind.PUBLISH, new State(true, false, false, 1, false, w.crashes));
        } else if (!w.changed) {
          out.step(ActionKind.CHANGE, new State(true, true, false, 1, false, w.crashes));
        }
      }
    }
  }
}
