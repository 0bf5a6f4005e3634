package godmode.simulate.check.model;

import godmode.simulate.check.explore.Invariant;
import godmode.simulate.check.explore.Model;
import godmode.simulate.check.explore.ReachabilityGoal;
import godmode.simulate.check.explore.Successors;
import java.util.ArrayList;
import java.util.List;

/**
 * A lease and the store that its holder writes to (Burrows, The Chubby Lock Service, OSDI 2006,
 * section 2.4; Gray and Cheriton, Leases, SOSP 1989). A holder checks its own clock before it
 * writes. The lock service's clock is accurate.
 *
 * @param holders the number of contenders
 * @param tokens whether each grant has a fencing token that writes carry
 * @param checked whether the store rejects a token lower than one it has seen
 * @param pauses how often a holder may pause between the clock check and the write
 * @param slowClocks how many holders may have a clock that runs too slowly
 */
public record Lease(int holders, boolean tokens, boolean checked, int pauses, int slowClocks)
    implements Model<Lease.State, Lease.Action> {
  /** The lease is free. */
  public static final int NOBODY = -1;

  /** The phase of a contender. */
  public enum Phase {
    WANTS,
    HOLDS,
    CHECKED,
    PAUSED,
    DONE
  }

  /** The kinds of action. */
  public enum ActionKind {
    GRANT,
    CHECK,
    WRITE,
    REFUSE,
    RELEASE,
    EXPIRE,
    PAUSE,
    SLOW_CLOCK
  }

  /** An action on one of those who want it, from 0. */
  public record Action(ActionKind act, int who) {}

  /**
   * One contender.
   *
   * @param grant the number of the grant it has or had; 0 before
   * @param slow whether its clock runs too slowly
   */
  public record Holder(Phase phase, int grant, boolean slow) {}

  /**
   * The lock service, the holders and the store.
   *
   * @param holder whom the service takes for the holder
   * @param grants how many there were
   * @param newest the grant of the newest write in the store
   * @param overwritten whether the store took a write of an older grant after that of a newer one
   */
  public record State(
      int holder,
      int grants,
      List<Holder> all,
      int newest,
      boolean overwritten,
      int pauses,
      int slowClocks) {
    State with(int newHolder, int newGrants, int who, Holder changed) {
      List<Holder> next = new ArrayList<>(all);
      next.set(who, changed);
      return new State(
          newHolder, newGrants, List.copyOf(next), newest, overwritten, pauses, slowClocks);
    }
  }

  /** The store takes no write of an earlier holder after one of a later holder. */
  public static final Invariant<State> EXCLUSIVE = Invariant.always(w -> !w.overwritten);

  /** Somebody writes under a second grant. */
  public static final List<ReachabilityGoal<State>> GOALS =
      List.of(new ReachabilityGoal<>("two holders wrote one after the other", w -> w.newest == 2));

  @Override
  public State start() {
    List<Holder> all = new ArrayList<>();
    for (int i = 0; i < holders; i++) {
      all.add(new Holder(Phase.WANTS, 0, false));
    }
    return new State(NOBODY, 0, List.copyOf(all), 0, false, 0, 0);
  }

  @Override
  public void moves(State w, Successors<State, Action> out) {
    for (int who = 0; who < holders; who++) {
      Holder h = w.all.get(who);
      switch (h.phase) {
        case WANTS -> grant(w, who, h, out);
        case HOLDS -> hold(w, who, h, out);
        case CHECKED, PAUSED -> write(w, who, h, out);
        case DONE -> release(w, who, h, out);
      }
      boolean cannotRenew = h.phase == Phase.PAUSED || h.slow;
      if (w.holder == who && cannotRenew) {
        out.step(new Action(ActionKind.EXPIRE, who), w.with(NOBODY, w.grants, who, h));
      }
    }
  }

  private static void grant(State w, int who, Holder h, Successors<State, Action> out) {
    if (w.holder == NOBODY) {
      out.step(
          new Action(ActionKind.GRANT, who),
          w.with(who, w.grants + 1, who, new Holder(Phase.HOLDS, w.grants + 1, h.slow)));
    }
  }

  private void hold(State w, int who, Holder h, Successors<State, Action> out) {
    if (w.holder == who || h.slow) {
      out.step(
          new Action(ActionKind.CHECK, who),
          w.with(w.holder, w.grants, who, new Holder(Phase.CHECKED, h.grant, h.slow)));
    }
    if (!h.slow && w.slowClocks < slowClocks) {
      State next = w.with(w.holder, w.grants, who, new Holder(h.phase, h.grant, true));
      out.fault(
          new Action(ActionKind.SLOW_CLOCK, who),
          new State(
              next.holder,
              next.grants,
              next.all,
              w.newest,
              w.overwritten,
              w.pauses,
              w.slowClocks + 1));
    }
  }

  private void write(State w, int who, Holder h, Successors<State, Action> out) {
    State after = w.with(w.holder, w.grants, who, new Holder(Phase.DONE, h.grant, h.slow));
    if (tokens && checked && h.grant < w.newest) {
      out.step(new Action(ActionKind.REFUSE, who), after);
    } else {
      out.step(
          new Action(ActionKind.WRITE, who),
          new State(
              after.holder,
              after.grants,
              after.all,
              h.grant,
              w.overwritten || h.grant < w.newest,
              w.pauses,
              w.slowClocks));
    }
    if (h.phase == Phase.CHECKED && w.pauses < pauses) {
      State paused = w.with(w.holder, w.grants, who, new Holder(Phase.PAUSED, h.grant, h.slow));
      out.fault(
          new Action(ActionKind.PAUSE, who),
          new State(
              paused.holder,
              paused.grants,
              paused.all,
              w.newest,
              w.overwritten,
              w.pauses + 1,
              w.slowClocks));
    }
  }

  private static void release(State w, int who, Holder h, Successors<State, Action> out) {
    if (w.holder == who) {
      out.step(new Action(ActionKind.RELEASE, who), w.with(NOBODY, w.grants, who, h));
    }
  }
}
