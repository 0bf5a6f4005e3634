package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.List;

/**
 * Two replicas of one item that users modify on both sides of a partition.
 *
 * @param resolution how the replicas reconcile when the partition heals
 * @param sides how many of the two sides change the item: 1 or 2
 */
public record ConflictingWrites(Resolution resolution, int sides)
    implements Model<ConflictingWrites.State, ConflictingWrites.Action> {

  /** How two conflicting changes are resolved. */
  public enum Resolution {
    /** Unspecified: the replicas stay different, or the store picks one by its own clock. */
    UNSAID,
    /** The later one wins, and the design says so. */
    LATER_WINS,
    /** Both are kept, in one value. */
    MERGE
  }

  /** The kinds of action. */
  public enum ActionKind {
    PARTITION,
    WRITE,
    HEAL,
    KEEP_BOTH_APART,
    TAKE,
    MERGE
  }

  /** An action on a side: 0 or 1. */
  public record Action(ActionKind act, int side) {}

  /** The state of the network. */
  public enum Network {
    WHOLE,
    PARTITIONED,
    HEALED,
    SETTLED
  }

  /**
   * The copies; a value is the set of changes in it, as bits: 1 of the first side, 2 of the other.
   *
   * @param said the acknowledged changes
   */
  public record State(Network network, int first, int second, int said) {}

  /**
   * After the partition heals, both sides are equal and have every change, unless the design
   * discards one.
   */
  public Invariant<State> settles() {
    return Invariant.always(
        w ->
            w.network != Network.SETTLED
                || (w.first == w.second
                    && (resolution == Resolution.LATER_WINS || (w.said & ~w.first) == 0)));
  }

  /** No change is given up, whatever the design says. */
  public static final Invariant<State> NOTHING_LOST =
      Invariant.always(w -> w.network != Network.SETTLED || (w.said & ~w.first) == 0);

  /** Changes are made, and the sides meet. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(
          new ReachabilityGoal<>(
              "the sides met after a change", w -> w.network == Network.SETTLED && w.said != 0));

  @Override
  public State start() {
    return new State(Network.WHOLE, 0, 0, 0);
  }

  @Override
  public void moves(State w, Successors<State, Action> out) {
    switch (w.network) {
      case WHOLE ->
          out.fault(new Action(ActionKind.PARTITION, 0), new State(Network.PARTITIONED, 0, 0, 0));
      case PARTITIONED -> {
        if ((w.said & 1) == 0) {
          out.step(new Action(ActionKind.WRITE, 0), new State(w.network, 1, w.second, w.said | 1));
        }
        if (sides == 2 && (w.said & 2) == 0) {
          out.step(new Action(ActionKind.WRITE, 1), new State(w.network, w.first, 2, w.said | 2));
        }
        out.step(
            new Action(ActionKind.HEAL, 0), new State(Network.HEALED, w.first, w.second, w.said));
      }
      case HEALED -> settle(w, out);
      case SETTLED -> {}
    }
  }

  private void settle(State w, Successors<State, Action> out) {
    int both = w.first | w.second;
    if (w.first == 0 || w.second == 0) {
      int from = w.first == 0 ? 1 : 0;
      out.step(new Action(ActionKind.TAKE, from), new State(Network.SETTLED, both, both, w.said));
      return;
    }
    switch (resolution) {
      case MERGE ->
          out.step(new Action(ActionKind.MERGE, 0), new State(Network.SETTLED, both, both, w.said));
      case UNSAID, LATER_WINS -> {
        if (resolution == Resolution.UNSAID) {
          out.step(
              new Action(ActionKind.KEEP_BOTH_APART, 0),
              new State(Network.SETTLED, w.first, w.second, w.said));
        }
        out.step(new Action(ActionKind.TAKE, 0), new State(Network.SETTLED, 1, 1, w.said));
        out.step(new Action(ActionKind.TAKE, 1), new State(Network.SETTLED, 2, 2, w.said));
      }
    }
  }
}
