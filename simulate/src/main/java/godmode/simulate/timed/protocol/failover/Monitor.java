package godmode.simulate.timed.protocol.failover;

import godmode.simulate.timed.kernel.Outbox;
import godmode.simulate.timed.kernel.Protocol;
import godmode.simulate.timed.protocol.failover.FailoverMessage.Beat;
import godmode.simulate.timed.protocol.failover.FailoverMessage.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Appoints the primary. It promotes only members of a view that the primary has confirmed to be in
 * sync, so no acknowledged write is lost. It persists a view before announcing it, so view numbers
 * are unique. In a real system it would be a consensus group.
 *
 * @param servers nodes from 0
 * @param timeout the silence after which a server counts as down, in nanoseconds
 * @param flushes whether its views survive a power loss
 */
public record Monitor(int servers, long timeout, boolean flushes)
    implements Protocol<Monitor.State, FailoverMessage> {
  /**
   * Its state.
   *
   * @param safe who has every acknowledged write
   * @param heard when each was heard last
   */
  public record State(View view, List<Integer> safe, Map<Integer, Long> heard) {
    public State {
      safe = List.copyOf(safe);
      heard = new TreeMap<>(heard);
    }
  }

  @Override
  public State start(int self, Outbox<FailoverMessage> out) {
    out.setTimer(0, timeout / 4, timeout / 4);
    List<Integer> all = new ArrayList<>();
    Map<Integer, Long> heard = new TreeMap<>();
    for (int server = 0; server < servers; server++) {
      all.add(server);
      heard.put(server, 0L);
    }
    State first = new State(new View(1, 0, all), all, heard);
    flush(out);
    tell(first, out);
    return first;
  }

  @Override
  public State restart(State disk, int self, Outbox<FailoverMessage> out) {
    out.setTimer(0, timeout / 4, timeout / 4);
    Map<Integer, Long> heard = new TreeMap<>(disk.heard);
    heard.replaceAll((server, at) -> out.clock()); // a server that stays silent from now on is down
    return new State(disk.view, disk.safe, heard);
  }

  private void flush(Outbox<FailoverMessage> out) {
    if (flushes) {
      out.flush();
    }
  }

  private void tell(State state, Outbox<FailoverMessage> out) {
    for (int server = 0; server < servers; server++) {
      out.send(server, state.view);
    }
  }

  @Override
  public State receive(
      State state, int from, FailoverMessage message, Outbox<FailoverMessage> out) {
    if (!(message instanceof Beat beat)) {
      return state;
    }
    Map<Integer, Long> heard = new TreeMap<>(state.heard);
    heard.put(from, out.clock());
    boolean settled = beat.isSettled() && beat.view() == state.view.number();
    return new State(state.view, settled ? state.view.members() : state.safe, heard);
  }

  @Override
  public State expire(State state, int timer, Outbox<FailoverMessage> out) {
    out.setTimer(0, timeout / 4, timeout / 4);
    long since = out.clock() - timeout;
    List<Integer> running = new ArrayList<>();
    state.heard.forEach(
        (server, at) -> {
          if (at > since) {
            running.add(server);
          }
        });
    State next = state;
    List<Integer> safe = state.safe.stream().filter(running::contains).toList();
    boolean isUp = running.contains(state.view.primary());
    if (!safe.isEmpty() && !(isUp && running.equals(state.view.members()))) {
      int primary =
          isUp && safe.contains(state.view.primary()) ? state.view.primary() : safe.get(0);
      next = new State(new View(state.view.number() + 1, primary, running), safe, state.heard);
      flush(out);
    }
    tell(next, out);
    return next;
  }
}
