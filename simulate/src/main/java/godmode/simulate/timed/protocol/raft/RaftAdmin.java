package godmode.simulate.timed.protocol.raft;

import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.protocol.raft.RaftMessage.Change;

/**
 * An administrator that adds and removes random servers, one at a time.
 *
 * @param servers the number of servers, numbered from 0
 * @param every mean time between two changes, in nanoseconds
 * @param until it changes nothing after this time
 */
public record RaftAdmin(int servers, long every, long until)
    implements Protocol<RaftAdmin.State, RaftMessage> {
  /** It remembers nothing. */
  public record State(int changes) {}

  @Override
  public State start(int self, Outbox<RaftMessage> out) {
    out.setTimer(0, 0, 2 * every);
    return new State(0);
  }

  @Override
  public State restart(State disk, int self, Outbox<RaftMessage> out) {
    return disk;
  }

  @Override
  public State expire(State state, int timer, Outbox<RaftMessage> out) {
    if (out.clock() >= until) {
      return state;
    }
    Change change = new Change(out.random(servers), out.random(2) == 0);
    // The administrator does not know the leader; the other servers refuse the change.
    for (int server = 0; server < servers; server++) {
      out.send(server, change);
    }
    out.setTimer(0, 0, 2 * every);
    return new State(state.changes + 1);
  }

  @Override
  public State receive(State state, int from, RaftMessage message, Outbox<RaftMessage> out) {
    return state;
  }
}
