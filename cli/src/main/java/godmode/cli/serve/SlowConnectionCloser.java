package godmode.cli.serve;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;

/**
 * Closes connections that keep the server waiting. An idle timeout is not enough, because every
 * byte restarts it. If there are too many connections, the slowest give way: refusing new ones
 * would lock out the other clients behind the same address.
 */
final class SlowConnectionCloser implements Connection.Listener {
  static final int CONNECTIONS_MAX = 256;
  static final int PER_ADDRESS_MAX = 64;
  static final Duration SWEEP_INTERVAL = Duration.ofMillis(250);

  /** No connection is closed sooner, so that a burst of prompt clients gets through. */
  private static final long GRACE_NANOS = Duration.ofSeconds(1).toNanos();

  private final long deadlineNanos;
  private final Map<Connection, State> open = new ConcurrentHashMap<>();

  /**
   * @param since when the server began to wait for the client, by {@link System#nanoTime}
   */
  private record State(String address, long since, boolean working) {}

  /**
   * @param deadline for the headers of a request, for its body, and for reading the response
   */
  SlowConnectionCloser(Duration deadline) {
    this.deadlineNanos = deadline.toNanos() + GRACE_NANOS;
  }

  @Override
  public void onOpened(Connection connection) {
    String address =
        connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress remote
            ? remote.getHostString()
            : "";
    open.put(connection, new State(address, System.nanoTime(), false));
  }

  @Override
  public void onClosed(Connection connection) {
    open.remove(connection);
  }

  /** Restarts the deadline: it is the client's turn. */
  void awaitClient(Connection connection) {
    open.computeIfPresent(
        connection, (key, old) -> new State(old.address(), System.nanoTime(), false));
  }

  /** Suspends the deadline while the server works on a request. */
  void working(Connection connection) {
    open.computeIfPresent(connection, (key, old) -> new State(old.address(), old.since(), true));
  }

  /** Closes the connections that are past the deadline or over a limit, the slowest first. */
  void sweep() {
    long now = System.nanoTime();
    List<Map.Entry<Connection, State>> all = new ArrayList<>(Map.copyOf(open).entrySet());
    all.sort(Comparator.comparingLong(entry -> entry.getValue().since() - now));
    Map<String, Integer> counts = new HashMap<>();
    all.forEach(entry -> counts.merge(entry.getValue().address(), 1, Integer::sum));
    int total = all.size();
    for (Map.Entry<Connection, State> entry : all) {
      State state = entry.getValue();
      boolean crowded =
          total > CONNECTIONS_MAX - PER_ADDRESS_MAX
              || counts.getOrDefault(state.address(), 0) > PER_ADDRESS_MAX;
      if (!state.working()
          && now - state.since() > (crowded ? GRACE_NANOS : deadlineNanos)
          && open.remove(entry.getKey(), state)) {
        entry.getKey().getEndPoint().close();
        counts.merge(state.address(), -1, Integer::sum);
        total--;
      }
    }
  }
}
