package godmode.cli.serve;

import godmode.cli.serve.HttpProblem.Status;
import godmode.cli.serve.HttpProblem.Thrown;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs requests within limits on their number, time and memory. */
final class RequestExecutor implements AutoCloseable {
  /** The share of the heap that may be in use after a garbage collection. */
  private static final double HEAP_SHARE_MAX = 0.9;

  /** Parsers recurse on nested input, so a worker gets a stack of 16 MiB. */
  private static final long WORKER_STACK_BYTES = 16 << 20;

  private final ServerSettings settings;
  private final ThreadPoolExecutor workers;

  /** The number of running and queued requests of each client address. */
  private final Map<String, Integer> requestsByClient = new ConcurrentHashMap<>();

  RequestExecutor(ServerSettings settings) {
    this.settings = settings;
    this.workers =
        new ThreadPoolExecutor(
            settings.running(),
            settings.running(),
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(settings.waiting()),
            work -> new Thread(null, work, "godmode-work", WORKER_STACK_BYTES));
  }

  /**
   * Runs a task for a client.
   *
   * @throws Thrown if a limit is reached
   */
  <T> T run(String client, Callable<T> task) throws Exception {
    if (requestsByClient.merge(client, 1, Integer::sum) > settings.perClient()) {
      releaseSlot(client);
      throw new Thrown(
          Status.TOO_MANY,
          "too-many-requests",
          "this client has "
              + settings.perClient()
              + " requests in progress; wait for one of them");
    }
    try {
      return runWithinLimits(task);
    } finally {
      releaseSlot(client);
    }
  }

  private void releaseSlot(String client) {
    requestsByClient.computeIfPresent(client, (name, count) -> count > 1 ? count - 1 : null);
  }

  private <T> T runWithinLimits(Callable<T> task) throws Exception {
    if (isMemoryShort()) {
      throw new Thrown(Status.UNAVAILABLE, "busy", "the server is low on memory; try again later");
    }
    Future<T> result;
    try {
      result = workers.submit(task);
    } catch (RejectedExecutionException full) {
      throw new Thrown(
          Status.UNAVAILABLE, "busy", "too many requests are waiting; try again later");
    }
    try {
      return result.get(settings.time().toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      result.cancel(true);
      throw new Thrown(
          Status.UNAVAILABLE,
          "time-limit",
          "the request takes longer than " + settings.time().toSeconds() + " s; ask for less");
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Exception cause) {
        throw cause;
      }
      // Any other cause is an Error, such as an OutOfMemoryError or a StackOverflowError.
      throw new Thrown(Status.UNAVAILABLE, "memory-limit", "the request takes too much memory");
    }
  }

  /** How many requests are worked on or wait. */
  int inProgress() {
    return workers.getActiveCount() + workers.getQueue().size();
  }

  private static boolean isMemoryShort() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage usageAfterGc =
          pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
      // The usage is null for pools that do not report it, and the maximum is -1 if there is none.
      if (usageAfterGc != null
          && usageAfterGc.getMax() > 0
          && usageAfterGc.getUsed() > HEAP_SHARE_MAX * usageAfterGc.getMax()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    workers.shutdown();
  }
}
