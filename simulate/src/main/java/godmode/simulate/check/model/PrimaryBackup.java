package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * A primary, its replicas and a failover. One client writes once. The primary may crash
 * permanently, or be isolated from the others while its client still reaches it.
 *
 * @param replicas besides the primary, 1 to 4
 * @param waits how many replicas must have a write before it is acknowledged; 0 for asynchronous
 *     replication
 * @param votes how many nodes, including itself, a replica must reach to be promoted; a primary
 *     that reaches fewer eventually steps down
 * @param arbiters nodes that keep no data and can be reached by every replica, never by a primary
 *     that is cut off
 * @param freshest whether only a replica that has all that its reachable peers have is promoted
 * @param failover whether a replica is ever promoted
 */
public record PrimaryBackup(
    int replicas, int waits, int votes, int arbiters, boolean freshest, boolean failover)
    implements Model<PrimaryBackup.State, PrimaryBackup.Action> {
  private static final int REPLICAS_MAX = 4;
  private static final int NOBODY = 0;

  /** The kinds of action. */
  public enum ActionKind {
    SEND,
    STORE,
    SHIP,
    ACKNOWLEDGE,
    STOP,
    CUT,
    STEP_DOWN,
    PROMOTE,
    STORE_AGAIN,
    ACKNOWLEDGE_AGAIN
  }

  /** The health of the first primary. */
  public enum Primary {
    WELL,
    STOPPED,
    CUT_OFF,
    STEPPED_DOWN
  }

  /** An action on a node: 0 is the first primary. */
  public record Action(ActionKind act, int node) {}

  /**
   * Who has the write, as bits.
   *
   * @param leads the replica that was promoted; 0 for none
   * @param sent whether the client has sent the write
   * @param acknowledged whether the write was acknowledged
   */
  public record State(int has, Primary primary, int leads, boolean sent, boolean acknowledged) {}

  /** An acknowledged write is on the promoted replica. */
  public static final Invariant<State> KEPT =
      Invariant.always(w -> !w.acknowledged || w.leads == NOBODY || (w.has & 1 << w.leads) != 0);

  /** The client does not block indefinitely. */
  public static final Invariant<State> ANSWERED =
      Invariant.neverStuck(w -> w.sent && !w.acknowledged);

  /** Writes are acknowledged; a replica is promoted. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("a write was acknowledged", State::acknowledged),
          new ReachabilityGoal<>("a replica was promoted", w -> w.leads != NOBODY));

  public PrimaryBackup {
    if (replicas < 1 || replicas > REPLICAS_MAX) {
      throw new IllegalArgumentException(
          replicas + " replicas; the model has 1 to " + REPLICAS_MAX);
    }
    if (waits < 0 || waits > replicas) {
      throw new IllegalArgumentException(
          "a write waits for " + waits + " of " + replicas + " replicas");
    }
    if (arbiters < 0 || votes < 1 || votes > 1 + replicas + arbiters) {
      throw new IllegalArgumentException(
          votes + " votes of " + (1 + replicas + arbiters) + " nodes and arbiters");
    }
  }

  @Override
  public State start() {
    return new State(0, Primary.WELL, NOBODY, false, false);
  }

  @Override
  public void moves(State w, Successors<State, Action> out) {
    if (!w.sent) {
      out.step(new Action(ActionKind.SEND, 0), new State(w.has, w.primary, w.leads, true, false));
    }
    boolean serves = w.primary == Primary.WELL || w.primary == Primary.CUT_OFF;
    if (serves && w.sent && !w.acknowledged) {
      first(w, out);
    }
    if (w.primary == Primary.WELL) {
      out.fault(
          new Action(ActionKind.STOP, 0),
          new State(w.has, Primary.STOPPED, w.leads, w.sent, w.acknowledged));
      out.fault(
          new Action(ActionKind.CUT, 0),
          new State(w.has, Primary.CUT_OFF, w.leads, w.sent, w.acknowledged));
      return;
    }
    if (w.primary == Primary.CUT_OFF && votes > 1) {
      out.step(
          new Action(ActionKind.STEP_DOWN, 0),
          new State(w.has, Primary.STEPPED_DOWN, w.leads, w.sent, w.acknowledged));
    }
    if (w.leads == NOBODY) {
      promote(w, out);
    } else if (w.sent && !w.acknowledged) {
      second(w, out);
    }
  }

  /** The first primary serves the write. */
  private void first(State w, Successors<State, Action> out) {
    boolean stored = (w.has & 1) != 0;
    if (!stored) {
      out.step(
          new Action(ActionKind.STORE, 0),
          new State(w.has | 1, w.primary, w.leads, true, w.acknowledged));
    }
    for (int replica = 1; replica <= replicas; replica++) {
      int bit = 1 << replica;
      if (stored && w.primary == Primary.WELL && (w.has & bit) == 0) {
        out.step(
            new Action(ActionKind.SHIP, replica),
            new State(w.has | bit, w.primary, w.leads, true, w.acknowledged));
      }
    }
    if (stored && Integer.bitCount(w.has & ~1) >= waits) {
      out.step(
          new Action(ActionKind.ACKNOWLEDGE, 0), new State(w.has, w.primary, w.leads, true, true));
    }
  }

  private void promote(State w, Successors<State, Action> out) {
    if (!failover || replicas + arbiters < votes) {
      return;
    }
    for (int replica = 1; replica <= replicas; replica++) {
      boolean behind = (w.has & ~1) != 0 && (w.has & 1 << replica) == 0;
      if (!(freshest && behind)) {
        out.step(
            new Action(ActionKind.PROMOTE, replica),
            new State(w.has, w.primary, replica, w.sent, w.acknowledged));
      }
    }
  }

  /** The client finds the new primary, which waits for no one that is gone. */
  private void second(State w, Successors<State, Action> out) {
    int bit = 1 << w.leads;
    if ((w.has & bit) == 0) {
      out.step(
          new Action(ActionKind.STORE_AGAIN, w.leads),
          new State(w.has | bit, w.primary, w.leads, true, false));
    } else {
      out.step(
          new Action(ActionKind.ACKNOWLEDGE_AGAIN, w.leads),
          new State(w.has, w.primary, w.leads, true, true));
    }
  }
}
