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

  /** How long a client may keep the server waiting while there is no shortage of connections. */
  private final long deadlineNanos;

  private final Map<Connection, State> statesByConnection = new ConcurrentHashMap<>();

  /**
   * The state of an open connection.
   *
   * @param since when the server began to wait for the client, by {@link System#nanoTime}
   * @param working whether the client is waiting for the server instead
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
    statesByConnection.put(connection, new State(address, System.nanoTime(), /* working= */ false));
  }

  @Override
  public void onClosed(Connection connection) {
    statesByConnection.remove(connection);
  }

  /** Restarts the deadline: it is the client's turn. */
  void awaitClient(Connection connection) {
    statesByConnection.computeIfPresent(
        connection, (key, old) -> new State(old.address(), System.nanoTime(), false));
  }

  /** Suspends the deadline while the server works on a request. */
  void working(Connection connection) {
    statesByConnection.computeIfPresent(
        connection, (key, old) -> new State(old.address(), old.since(), true));
  }

  /** Closes the connections that are past the deadline or over a limit, the slowest first. */
  void sweep() {
    long now = System.nanoTime();
    List<Map.Entry<Connection, State>> connections =
        new ArrayList<>(Map.copyOf(statesByConnection).entrySet());
    // Values of nanoTime may wrap around, so only their differences can be compared.
    connections.sort(Comparator.comparingLong(entry -> entry.getValue().since() - now));
    Map<String, Integer> countsByAddress = new HashMap<>();
    connections.forEach(
        entry -> countsByAddress.merge(entry.getValue().address(), 1, Integer::sum));
    int total = connections.size();
    for (Map.Entry<Connection, State> entry : connections) {
      State state = entry.getValue();
      // Closing starts below the total limit, which leaves room for the full share of a new
      // address.
      boolean isCrowded =
          total > CONNECTIONS_MAX - PER_ADDRESS_MAX
              || countsByAddress.getOrDefault(state.address(), 0) > PER_ADDRESS_MAX;
      // A connection whose request is being worked on is never closed. In a crowd, the others get
      // only the grace period. The removal fails if the connection has made progress since the
      // snapshot.
      if (!state.working()
          && now - state.since() > (isCrowded ? GRACE_NANOS : deadlineNanos)
          && statesByConnection.remove(entry.getKey(), state)) {
        entry.getKey().getEndPoint().close();
        countsByAddress.merge(state.address(), -1, Integer::sum);
        total--;
      }
    }
  }
}
