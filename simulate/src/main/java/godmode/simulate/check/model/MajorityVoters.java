package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * One election after a failure (Ongaro and Ousterhout, In Search of an Understandable Consensus
 * Algorithm, USENIX ATC 2014, section 5.2). On each side of a partition the first running voter is
 * the candidate, and each voter votes once.
 *
 * @param voters up to 9
 * @param needed votes that make a leader
 * @param splits whether the network may split in two: 0 or 1
 * @param failures how many voters may be down
 */
public record MajorityVoters(int voters, int needed, int splits, int failures)
    implements Model<MajorityVoters.State, MajorityVoters.Action> {

  /** The kinds of action. */
  public enum ActionKind {
    SPLIT,
    FAIL,
    STAND,
    VOTE,
    LEAD
  }

  /**
   * An action.
   *
   * @param who the voter, from 0; of a split, the bit mask of the side without voter 0
   */
  public record Action(ActionKind act, int who) {}

  /**
   * The voters; sets are bit masks.
   *
   * @param other the side of a split that is cut off from voter 0; 0 without a split
   * @param down voters that do not run
   * @param stands candidates
   * @param voted those who have voted
   * @param leads leaders
   */
  public record State(int other, int down, int stands, int voted, int leads) {}

  /** At most one leads. */
  public static final Invariant<State> ONE_LEADER =
      Invariant.always(w -> Integer.bitCount(w.leads) <= 1);

  /** A leader is eventually elected. */
  public static final Invariant<State> SOME_LEADER = Invariant.neverStuck(w -> w.leads == 0);

  /** Someone becomes leader, also after a failure. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>("a leader was elected", w -> w.leads != 0),
          new ReachabilityGoal<>(
              "a leader was elected after a failure",
              w -> w.leads != 0 && (w.other | w.down) != 0));

  public MajorityVoters {
    if (voters < 1 || voters > 9 || needed < 1) {
      throw new IllegalArgumentException(needed + " of " + voters + " voters");
    }
  }

  @Override
  public State start() {
    return new State(0, 0, 0, 0, 0);
  }

  @Override
  public void moves(State w, Successors<State, Action> out) {
    if (w.stands == 0) {
      faults(w, out);
    }
    int all = (1 << voters) - 1;
    side(w, all & ~w.other & ~w.down, out);
    side(w, w.other & ~w.down, out);
  }

  private void faults(State w, Successors<State, Action> out) {
    if (w.other == 0 && splits > 0) {
      for (int other = (1 << voters) - 2; other > 0; other -= 2) {
        out.fault(new Action(ActionKind.SPLIT, other), new State(other, w.down, 0, 0, 0));
      }
    }
    for (int who = 0; who < voters; who++) {
      if ((w.down & 1 << who) == 0 && Integer.bitCount(w.down) < failures) {
        out.fault(new Action(ActionKind.FAIL, who), new State(w.other, w.down | 1 << who, 0, 0, 0));
      }
    }
  }

  /** The election on one side; those who cannot be reached neither stand nor vote. */
  private void side(State w, int reachable, Successors<State, Action> out) {
    if (reachable == 0) {
      return;
    }
    int candidate = Integer.lowestOneBit(reachable);
    if ((w.stands & candidate) == 0) {
      out.step(
          new Action(ActionKind.STAND, Integer.numberOfTrailingZeros(candidate)),
          new State(w.other, w.down, w.stands | candidate, w.voted | candidate, w.leads));
      return;
    }
    for (int who = 0; who < voters; who++) {
      int bit = 1 << who;
      if ((reachable & bit) != 0 && (w.voted & bit) == 0) {
        out.step(
            new Action(ActionKind.VOTE, who),
            new State(w.other, w.down, w.stands, w.voted | bit, w.leads));
      }
    }
    if (Integer.bitCount(w.voted & reachable) >= needed && (w.leads & candidate) == 0) {
      out.step(
          new Action(ActionKind.LEAD, Integer.numberOfTrailingZeros(candidate)),
          new State(w.other, w.down, w.stands, w.voted, w.leads | candidate));
    }
  }
}
