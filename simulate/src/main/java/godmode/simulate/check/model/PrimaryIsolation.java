package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * A primary that is isolated from all other members while its client still reaches it. There is one
 * write, which either primary may accept.
 *
 * @param members the primary included, 2 or more
 * @param copies how many other members must have a write before it is acknowledged
 * @param votes members that must reach each other for one of them to be promoted
 * @param yields whether promotion waits until the old primary rejects writes
 * @param failover whether a member is ever promoted
 */
public record PrimaryIsolation(int members, int copies, int votes, boolean yields, boolean failover)
    implements Model<PrimaryIsolation.State, PrimaryIsolation.ActionKind> {

  /** The kinds of action. */
  public enum ActionKind {
    SEND,
    CUT,
    YIELD,
    PROMOTE,
    OLD_ACCEPTS,
    NEW_ACCEPTS
  }

  /** Who has the write. */
  public enum Write {
    NOT_SENT,
    SENT,
    SAFE,
    BESIDE_THE_NEW_PRIMARY
  }

  /** The state. */
  public record State(boolean cut, boolean yielded, boolean promoted, Write write) {}

  /** No member acknowledges a write while another one is primary. */
  public static final Invariant<State> ALONE =
      Invariant.always(w -> w.write != Write.BESIDE_THE_NEW_PRIMARY);

  /** Writes are taken, and the primary is cut off. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("a write was acknowledged", w -> w.write == Write.SAFE),
          new ReachabilityGoal<>("a member was promoted", State::promoted));

  public PrimaryIsolation {
    if (members < 2 || copies < 0 || copies >= members || votes < 1 || votes > members) {
      throw new IllegalArgumentException(
          members + " members, " + copies + " copies waited for, " + votes + " votes");
    }
  }

  @Override
  public State start() {
    return new State(false, false, false, Write.NOT_SENT);
  }

  @Override
  public void moves(State w, Successors<State, ActionKind> out) {
    if (w.write == Write.NOT_SENT) {
      out.step(ActionKind.SEND, new State(w.cut, w.yielded, w.promoted, Write.SENT));
    }
    if (!w.cut) {
      out.fault(ActionKind.CUT, new State(true, false, false, w.write));
    } else if (yields && !w.yielded) {
      out.step(ActionKind.YIELD, new State(true, true, w.promoted, w.write));
    }
    boolean elects = w.cut && failover && !w.promoted && members - 1 >= votes;
    if (elects && (!yields || w.yielded)) {
      out.step(ActionKind.PROMOTE, new State(true, w.yielded, true, w.write));
    }
    if (w.write == Write.SENT) {
      if (!w.yielded && (!w.cut || copies == 0)) {
        Write taken = w.promoted ? Write.BESIDE_THE_NEW_PRIMARY : Write.SAFE;
        out.step(ActionKind.OLD_ACCEPTS, new State(w.cut, false, w.promoted, taken));
      }
      if (w.promoted) {
        out.step(ActionKind.NEW_ACCEPTS, new State(true, w.yielded, true, Write.SAFE));
      }
    }
  }
}
