package godmode.simulate.timed.protocol.raft;

import godmode.simulate.timed.kernel.ClientJournal.Edge;
import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.protocol.raft.RaftMessage.Read;
import godmode.simulate.timed.protocol.raft.RaftMessage.Reply;
import godmode.simulate.timed.protocol.raft.RaftMessage.Write;

/**
 * A client that sends one read or write at a time and retries until it gets a response.
 *
 * @param servers it may ask, from 0
 * @param items it reads and writes
 * @param thinkTime mean time between two requests, in nanoseconds
 * @param timeout the timeout after which it tries another server
 * @param until the time after which it starts no request
 */
public record RaftClient(int servers, int items, long thinkTime, long timeout, long until)
    implements Protocol<RaftClient.State, RaftMessage> {
  private static final int THINK_TIMER = 0;
  private static final int RETRY_TIMER = 1;
  private static final int SERIALS_MAX = 1_000_000;

  /**
   * Its state.
   *
   * @param serial of its last request
   * @param target the server that it asks
   * @param value that it writes; 0 if it reads
   * @param isWaiting it has not been answered
   */
  public record State(int self, int serial, int target, int item, int value, boolean isWaiting) {}

  @Override
  public State start(int self, Outbox<RaftMessage> out) {
    out.setTimer(THINK_TIMER, 0, 2 * thinkTime);
    return new State(self, 0, out.random(servers), 0, 0, false);
  }

  @Override
  public State restart(State disk, int self, Outbox<RaftMessage> out) {
    return disk;
  }

  @Override
  public State expire(State state, int timer, Outbox<RaftMessage> out) {
    if (timer == RETRY_TIMER) {
      State retargeted = withTarget(state, out.random(servers));
      ask(retargeted, out);
      return retargeted;
    }
    if (out.clock() >= until) {
      return state;
    }
    int serial = state.serial + 1;
    int item = out.random(items);
    boolean isWrite = out.random(2) == 0;
    // Clients are numbered after the servers, and each has its own range, so every value is unique.
    int value = isWrite ? (state.self - servers + 1) * SERIALS_MAX + serial : 0;
    State next = new State(state.self, serial, state.target, item, value, true);
    out.record(isWrite ? Edge.BEGIN_WRITE : Edge.BEGIN_READ, item, value);
    ask(next, out);
    return next;
  }

  private static State withTarget(State state, int target) {
    return new State(state.self, state.serial, target, state.item, state.value, state.isWaiting);
  }

  private void ask(State state, Outbox<RaftMessage> out) {
    out.send(
        state.target,
        state.value == 0
            ? new Read(state.serial, state.item)
            : new Write(state.serial, state.item, state.value));
    out.setTimer(RETRY_TIMER, timeout, timeout);
  }

  @Override
  public State receive(State state, int from, RaftMessage message, Outbox<RaftMessage> out) {
    if (!(message instanceof Reply reply) || !state.isWaiting || reply.serial() != state.serial) {
      return state;
    }
    if (!reply.isDone()) {
      int target = reply.leader() == RaftState.NOBODY ? out.random(servers) : reply.leader();
      out.setTimer(RETRY_TIMER, timeout / 4, timeout / 2);
      return withTarget(state, target);
    }
    out.cancelTimer(RETRY_TIMER);
    out.setTimer(THINK_TIMER, 0, 2 * thinkTime);
    out.record(state.value == 0 ? Edge.END_READ : Edge.END_WRITE, state.item, reply.value());
    return new State(state.self, state.serial, state.target, state.item, state.value, false);
  }
}
