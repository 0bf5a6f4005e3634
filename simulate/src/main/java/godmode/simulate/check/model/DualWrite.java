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
public record DualWrite(Strategy way) implements Model<DualWrite.World, DualWrite.Act> {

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
  public enum Act {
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
  public record World(
      boolean asked, boolean changed, boolean noted, int published, boolean down, int crashes) {}

  /** The system never comes to rest with only one of the two done. */
  public static final Invariant<World> BOTH_OR_NEITHER =
      new Invariant<>(w -> true, w -> w.changed != (w.published > 0));

  /** Both happen, also after a crash. */
  public static final List<ReachabilityGoal<World>> GOALS =
      List.of(
          new ReachabilityGoal<>("both happened", w -> w.changed && w.published > 0),
          new ReachabilityGoal<>("the service crashed", w -> w.crashes > 0));

  @Override
  public World start() {
    return new World(false, false, false, 0, false, 0);
  }

  @Override
  public void moves(World w, Successors<World, Act> out) {
    if (w.down) {
      out.step(Act.RESTART, new World(false, w.changed, w.noted, w.published, false, w.crashes));
      return;
    }
    if (!w.asked && !w.changed && w.published == 0 && w.crashes == 0) {
      out.step(Act.ASK, new World(true, false, false, 0, false, 0));
    }
    if (w.asked) {
      serve(w, out);
    }
    if (w.noted) {
      if (w.published < 2) {
        out.step(Act.RELAY, new World(w.asked, w.changed, true, w.published + 1, false, w.crashes));
      }
      if (w.published > 0) {
        out.step(
            Act.MARK_SENT, new World(w.asked, w.changed, false, w.published, false, w.crashes));
      }
    }
    if (w.crashes == 0) {
      out.fault(Act.CRASH, new World(false, w.changed, w.noted, w.published, true, 1));
    }
  }

  private void serve(World w, Successors<World, Act> out) {
    switch (way) {
      case OUTBOX -> {
        if (!w.changed) {
          out.step(Act.CHANGE_AND_NOTE, new World(true, true, true, w.published, false, w.crashes));
        }
      }
      case DATABASE_THEN_BROKER -> {
        if (!w.changed) {
          out.step(Act.CHANGE, new World(true, true, false, 0, false, w.crashes));
        } else if (w.published == 0) {
          out.step(Act.PUBLISH, new World(true, true, false, 1, false, w.crashes));
        }
      }
      case BROKER_THEN_DATABASE -> {
        if (w.published == 0) {
          out.step(Act.PUBLISH, new World(true, false, false, 1, false, w.crashes));
        } else if (!w.changed) {
          out.step(Act.CHANGE, new World(true, true, false, 1, false, w.crashes));
        }
      }
    }
  }
}
