package godmode.dev;

import godmode.reproduce.sandbox.Deadline;
import godmode.reproduce.sandbox.Sandbox;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A running {@link ClientForm}: an API that takes orders and sends them through a broker to a
 * worker, which inserts a row for each. This class places orders, and counts those that are lost or
 * repeated.
 */
final class ClientSystem {
  /** How long a request may take while the broker runs. */
  static final Duration PATIENT = Duration.ofSeconds(15);

  /**
   * Longer than the leases of 6 seconds, the commit intervals and the retry delays of the forms.
   */
  static final Duration LEASE_AND_MORE = Duration.ofSeconds(10);

  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
  private static final int ORDERS_PER_BATCH = 5;

  /** Together 6 MB. By default, Linux lets the send buffer of a socket grow to 4 MB. */
  private static final int BACKLOG_ORDERS = 300;

  private static final int BACKLOG_NOTE_LENGTH = 20_000;

  final ClientForm form;
  final ClientService api;
  final ClientService worker;
  final ClientService secondWorker;
  final ShipmentTable table;

  /** The port on which the API listens. */
  private final int port;

  /** The numbers of the orders that were sent to the API in this run. */
  private final Set<Integer> placed = new HashSet<>();

  /** The numbers of those that the API accepted. */
  private final Set<Integer> accepted = new HashSet<>();

  /** The number of the latest order, counted across all runs. */
  private int lastOrder;

  /**
   * What became of the orders of one run.
   *
   * @param accepted by the API, with status 202 or by storing the order
   * @param lost accepted, and without a row
   * @param repeated with more than one row
   */
  record Counts(int placed, int accepted, long lost, long repeated) {}

  ClientSystem(Sandbox sandbox, ClientForm form, ShipmentTable table, List<String> sharedVariables)
      throws IOException {
    this.form = form;
    this.table = table;
    this.port = sandbox.port();
    List<String> variables = new ArrayList<>(sharedVariables);
    variables.addAll(
        List.of("HOST=" + Sandbox.HOST, "PORT=" + port, "DATABASE_URL=" + table.url()));
    this.api = ClientService.build(sandbox, form, "api", variables);
    this.worker = ClientService.build(sandbox, form, "worker", variables);
    this.secondWorker = worker.replica();
  }

  void start() throws IOException {
    api.start();
    worker.start();
    drain();
    idle(Duration.ofSeconds(3));
  }

  void placeOrders(Duration timeout) {
    placeOrders(timeout, /* noteLength= */ 0);
  }

  void placeOrders(Duration timeout, int noteLength) {
    for (int i = 0; i < ORDERS_PER_BATCH; i++) {
      place(noteLength, timeout);
    }
  }

  /**
   * Places large orders until one is not accepted, or more than a socket holds. The kernel still
   * delivers what a killed process has written to its socket.
   */
  void placeOrdersUntilBlocked(Duration timeout) {
    do {
      place(BACKLOG_NOTE_LENGTH, timeout);
    } while (accepted.contains(lastOrder) && placed.size() < BACKLOG_ORDERS);
  }

  private void place(int noteLength, Duration timeout) {
    int order = ++lastOrder;
    placed.add(order);
    if (post(order, noteLength, timeout) == HttpURLConnection.HTTP_ACCEPTED) {
      accepted.add(order);
    }
  }

  /** Places orders, and returns when the worker is inside the insert for the second one. */
  void placeOrdersAndHold() throws IOException {
    table.hold(lastOrder + 2);
    placeOrders(PATIENT);
    if (!await(RECOVERY_TIMEOUT, table::isHolding)) {
      throw new IllegalStateException(worker.failure("did not start the work"));
    }
  }

  /** Places one order, and returns when the API has waited that long for its commit. */
  void placeOrderAndHoldCommit(Duration length) throws IOException {
    table.hold(lastOrder + 1);
    place(/* noteLength= */ 0, length);
    if (!await(RECOVERY_TIMEOUT, table::isHolding)) {
      throw new IllegalStateException(api.failure("did not commit the order"));
    }
  }

  void idle(Duration length) {
    // Waiting for a condition that never holds keeps restarting the services that end.
    boolean unused = await(length, () -> false);
  }

  /**
   * Ends a run. An order is lost only if a later one has arrived, the lease has passed, and a
   * restart of the worker has not brought it back either.
   */
  Counts count() throws IOException {
    Deadline.Condition isComplete = () -> table.orders().containsAll(accepted);
    drain();
    if (form.storesOrders()) {
      // An order that the API stored counts as accepted even if its response was lost.
      table.storedOrders().stream().filter(placed::contains).forEach(accepted::add);
    }
    if (!await(LEASE_AND_MORE, isComplete)) {
      worker.restart();
      drain();
    }
    idle(LEASE_AND_MORE);
    List<Integer> rows = table.orders();
    Counts counts =
        new Counts(
            placed.size(),
            accepted.size(),
            accepted.stream().filter(order -> !rows.contains(order)).count(),
            placed.stream().filter(order -> Collections.frequency(rows, order) > 1).count());
    placed.clear();
    accepted.clear();
    return counts;
  }

  /** Places uncounted orders until one arrives. Like a liveness probe, it restarts what hangs. */
  void drain() throws IOException {
    // Both services are restarted after each round in which nothing arrives.
    for (int round = 0; round < 3; round++) {
      int lastEarlierOrder = lastOrder;
      Deadline.Condition hasArrived =
          () -> table.orders().stream().anyMatch(order -> order > lastEarlierOrder);
      Deadline deadline = new Deadline(RECOVERY_TIMEOUT);
      while (!deadline.hasPassed()) {
        int status = post(++lastOrder, /* noteLength= */ 0, PATIENT);
        // A server error can mean that the API has lost its connection to the broker.
        if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
          api.restart();
        }
        if (await(Duration.ofSeconds(3), hasArrived)) {
          return;
        }
      }
      System.err.println(api.failure("is restarted") + "\n" + worker.failure("is restarted"));
      api.restart();
      worker.restart();
    }
    throw new IllegalStateException(form.name() + " does not deliver orders");
  }

  private boolean await(Duration limit, Deadline.Condition condition) {
    return new Deadline(limit)
        .isMet(
            () -> {
              for (ClientService service : List.of(api, worker, secondWorker)) {
                service.restartIfEnded();
              }
              return condition.holds();
            });
  }

  /** The status of the answer; 0 if there is none. */
  private int post(int order, int noteLength, Duration timeout) {
    try {
      URI orders = URI.create("http://" + Sandbox.HOST + ":" + port + "/orders");
      HttpURLConnection request = (HttpURLConnection) orders.toURL().openConnection(Proxy.NO_PROXY);
      byte[] body =
          "{\"id\": %d, \"note\": \"%s\"}"
              .formatted(order, "x".repeat(noteLength))
              .getBytes(StandardCharsets.UTF_8);
      try {
        request.setConnectTimeout((int) timeout.toMillis());
        request.setReadTimeout((int) timeout.toMillis());
        request.setRequestProperty("Content-Type", "application/json");
        // A streamed request is never sent twice.
        request.setFixedLengthStreamingMode(body.length);
        request.setDoOutput(true);
        request.getOutputStream().write(body);
        return request.getResponseCode();
      } finally {
        request.disconnect();
      }
    } catch (IOException unanswered) {
      return 0;
    }
  }
}
