package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * Two replicas of one item that keep the value with the highest timestamp. A second user overwrites
 * a value that the first wrote, so the writes are causally ordered. Each writes through a different
 * replica, which uses its own clock.
 *
 * @param skew how far the first replica's clock may be ahead, in ticks
 * @param apart ticks that pass between the two writes
 * @param logical whether a replica's timestamps exceed all that it has seen
 */
public record LastWriterWins(int skew, int apart, boolean logical)
    implements Model<LastWriterWins.State, LastWriterWins.ActionKind> {
  private static final int NOTHING = -1;
  private static final int TICKS_MAX = 1_000;

  /** The kinds of action. */
  public enum ActionKind {
    WRITE_FIRST,
    CARRY_OVER,
    READ_AND_WRITE_SECOND,
    CARRY_BACK
  }

  /**
   * The copies.
   *
   * @param first the stamp of the newest write on the first copy; -1 for none
   * @param second on the second copy
   * @param secondIs whose write the second copy shows: 0 for none, 1 or 2
   * @param written whether the second user was told that the change is kept
   */
  public record State(int first, int firstIs, int second, int secondIs, boolean written) {}

  /** Where the second write was acknowledged, no copy shows the first one again. */
  public static final Invariant<State> LATER_STAYS =
      Invariant.always(w -> !w.written || w.secondIs == 2);

  /** Both are written, and the copies meet. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>(
              "both copies show the same after both writes",
              w -> w.written && w.firstIs == w.secondIs));

  public LastWriterWins {
    if (skew < 0 || apart < 0 || skew > TICKS_MAX || apart > TICKS_MAX) {
      throw new IllegalArgumentException(
          "a skew of " + skew + " ticks and " + apart + " between the writes; 0 to " + TICKS_MAX);
    }
  }

  @Override
  public State start() {
    return new State(NOTHING, 0, NOTHING, 0, false);
  }

  @Override
  public void moves(State w, Successors<State, ActionKind> out) {
    if (w.firstIs == 0) {
      out.step(ActionKind.WRITE_FIRST, new State(skew, 1, w.second, w.secondIs, false));
      return;
    }
    if (w.secondIs == 0) {
      out.step(ActionKind.CARRY_OVER, new State(w.first, w.firstIs, w.first, 1, false));
      return;
    }
    if (!w.written) {
      int stamp = logical ? Math.max(apart, w.second + 1) : apart;
      boolean kept = stamp > w.second;
      out.step(
          ActionKind.READ_AND_WRITE_SECOND,
          new State(w.first, w.firstIs, kept ? stamp : w.second, kept ? 2 : w.secondIs, true));
    } else if (w.firstIs != w.secondIs) {
      out.step(ActionKind.CARRY_BACK, new State(w.second, w.secondIs, w.second, w.secondIs, true));
    }
  }
}
