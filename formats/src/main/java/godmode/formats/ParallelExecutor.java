package godmode.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Runs tasks in parallel and returns the results in task order. It avoids the common pool, where a
 * waiting thread could steal a task that needs a lock the thread already holds.
 */
public final class ParallelExecutor {
  private final int threads;

  public ParallelExecutor(int threads) {
    this.threads = threads;
  }

  /** On as many threads as there are cores. */
  public static ParallelExecutor onAllCores() {
    return new ParallelExecutor(Runtime.getRuntime().availableProcessors());
  }

  /** Returns the results in input order. Tasks must not throw. */
  public <T, R> List<R> map(Iterable<T> inputs, Function<T, R> task) {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<CompletableFuture<R>> futures = new ArrayList<>();
      for (T input : inputs) {
        futures.add(CompletableFuture.supplyAsync(() -> task.apply(input), pool));
      }
      return futures.stream().map(CompletableFuture::join).toList();
    } finally {
      pool.shutdown();
    }
  }
}
