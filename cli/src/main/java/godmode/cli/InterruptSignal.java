package godmode.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Turns Ctrl-C into a flag, so that a computation can end early and print partial results. The
 * process then ends with what the signal gives, 130.
 */
final class InterruptSignal implements AutoCloseable {
  private static final long SECONDS_MAX = 10;

  private final AtomicBoolean heard = new AtomicBoolean();
  private final CountDownLatch printed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::hear, "interrupt");

  /** Listens from now on. */
  static InterruptSignal listening() {
    InterruptSignal interrupt = new InterruptSignal();
    Runtime.getRuntime().addShutdownHook(interrupt.hook);
    return interrupt;
  }

  private void hear() {
    heard.set(true);
    try {
      if (!printed.await(SECONDS_MAX, TimeUnit.SECONDS)) {
        heard.set(true);
      }
    } catch (InterruptedException again) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether somebody wants it to end. */
  boolean isHeard() {
    return heard.get();
  }

  /** Lets the process end; everything is printed. */
  @Override
  public void close() {
    printed.countDown();
    if (!heard.get()) {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException ending) {
        heard.set(true);
      }
    }
  }
}
