package godmode.dev;

import java.io.IOException;
import java.time.Duration;

/**
 * A fault that is injected while sample applications ({@link ClientForm}) send and consume orders
 * through a real broker. The last constant leaves a second consumer running, so it must stay last.
 * A trigger in the system's {@code table} can hold one insert, which then commits with {@code
 * pass()} or raises an error with {@code fail()}.
 */
enum ClientFault {
  NONE,
  /** The producer's commit of an order waits for some seconds. */
  COMMIT_IS_SLOW,
  /** The producer is killed during that commit, which succeeds. */
  PRODUCER_KILLED_AFTER_COMMIT,
  /** The messages are larger than Kafka and RabbitMQ are set to take. Redis takes them. */
  MESSAGE_TOO_LARGE,
  /**
   * The broker is frozen while orders fill the socket, and goes on after the producer is killed.
   */
  PRODUCER_KILLED_WHILE_SENDING,
  /** The broker is frozen while orders are placed, and then killed. */
  BROKER_KILLED_WHILE_SENDING,
  /** Orders wait in the broker for a stopped consumer. */
  BROKER_KILLED_WHILE_QUEUED,
  BROKER_KILLED_DURING_WORK,
  /** Orders are placed while no consumer runs. */
  CONSUMER_DOWN,
  CONSUMER_KILLED_BEFORE_WRITE,
  CONSUMER_KILLED_AFTER_WRITE,
  /** The first insert for one order raises an error. */
  WORK_FAILS,
  /** One insert takes longer than the lease, and a second consumer starts. */
  WORK_OUTLIVES_LEASE;

  /** Longer than the interval at which the forms commit offsets, shorter than their leases. */
  private static final Duration MOMENT = Duration.ofSeconds(3);

  /** How long to wait for the API while the broker is frozen. */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

  /** One step for one form. */
  interface Step {
    void apply(ClientSystem system) throws IOException;
  }

  /** The forms that share a broker. */
  interface Systems {
    /** Takes a step in all of them at the same time, and waits for the last. */
    void each(Step step) throws IOException;
  }

  /** Whether the fault strikes while the producer commits an order to its database. */
  boolean hitsCommit() {
    return this == COMMIT_IS_SLOW || this == PRODUCER_KILLED_AFTER_COMMIT;
  }

  /** Places orders and causes the fault. Afterwards all processes are started again. */
  void inject(ClientBroker broker, Systems systems) throws IOException {
    switch (this) {
      case NONE -> systems.each(system -> system.placeOrders(ClientSystem.PATIENT));
      case COMMIT_IS_SLOW ->
          systems.each(
              system -> {
                system.placeOrderAndHoldCommit(MOMENT);
                system.table.pass();
              });
      case PRODUCER_KILLED_AFTER_COMMIT ->
          systems.each(
              system -> {
                system.placeOrderAndHoldCommit(MOMENT);
                system.api.kill();
                system.table.pass();
                system.api.start();
              });
      case MESSAGE_TOO_LARGE ->
          // Each order gets a note of twice the size limit.
          systems.each(system -> system.placeOrders(MOMENT, 2 * ClientBroker.MESSAGE_BYTES_MAX));
      case PRODUCER_KILLED_WHILE_SENDING -> {
        broker.pause();
        systems.each(system -> system.placeOrdersUntilBlocked(MOMENT));
        systems.each(system -> system.api.kill());
        broker.resume();
        systems.each(system -> system.api.start());
      }
      case BROKER_KILLED_WHILE_SENDING -> {
        broker.pause();
        systems.each(system -> system.placeOrders(SHORT_TIMEOUT));
        broker.killAndRestart();
      }
      case BROKER_KILLED_WHILE_QUEUED -> {
        systems.each(ClientFault::queueOrders);
        broker.killAndRestart();
        systems.each(system -> system.worker.start());
      }
      case BROKER_KILLED_DURING_WORK -> {
        systems.each(ClientFault::startWork);
        broker.killAndRestart();
        systems.each(system -> system.table.pass());
      }
      case CONSUMER_DOWN -> {
        systems.each(ClientFault::queueOrders);
        systems.each(system -> system.worker.start());
      }
      case CONSUMER_KILLED_BEFORE_WRITE ->
          systems.each(system -> killWorker(system, killed -> killed.table.fail()));
      case CONSUMER_KILLED_AFTER_WRITE ->
          systems.each(system -> killWorker(system, killed -> killed.table.pass()));
      case WORK_FAILS ->
          systems.each(
              system -> {
                startWork(system);
                system.table.fail();
              });
      case WORK_OUTLIVES_LEASE ->
          systems.each(
              system -> {
                system.placeOrdersAndHold();
                system.idle(ClientSystem.LEASE_AND_MORE);
                system.secondWorker.start();
                system.idle(ClientSystem.LEASE_AND_MORE.multipliedBy(2));
                system.table.pass();
              });
    }
  }

  private static void queueOrders(ClientSystem system) {
    system.worker.kill();
    system.idle(MOMENT);
    system.placeOrders(ClientSystem.PATIENT);
    system.idle(MOMENT);
  }

  private static void startWork(ClientSystem system) throws IOException {
    system.placeOrdersAndHold();
    system.idle(MOMENT);
  }

  /**
   * Kills the worker in the middle of an insert, and starts it again.
   *
   * @param endInsert lets the held insert commit or fail after the worker has died
   */
  private static void killWorker(ClientSystem system, Step endInsert) throws IOException {
    startWork(system);
    system.worker.kill();
    endInsert.apply(system);
    // A supervisor waits, too. Celery looks for expired messages when it starts, then every 100 s.
    system.idle(MOMENT.multipliedBy(2));
    system.worker.start();
  }
}
