package godmode.engine.download;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;

/** Downloads one item on a thread of its own, so that no server can hold it beyond the limit. */
final class Transfer {
  private static final long PROGRESS_MILLIS = 200;

  private Transfer() {}

  /**
   * The archive of a source.
   *
   * @param progress is told how many bytes have arrived so far
   * @throws IOException with a message for the user
   */
  static byte[] run(
      Source source, Predicate<Host> allowed, DownloadLimits limits, LongConsumer progress)
      throws IOException {
    AtomicLong receivedBytes = new AtomicLong();
    FutureTask<byte[]> task =
        new FutureTask<>(
            () -> source.download(new Network(allowed, limits, receivedBytes::addAndGet)));
    Thread thread = new Thread(task, "download");
    thread.setDaemon(true);
    thread.start();
    long startNanos = System.nanoTime();
    try {
      while (System.nanoTime() - startNanos < limits.time().toNanos()) {
        try {
          return task.get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException stillRunning) {
          progress.accept(receivedBytes.get());
        }
      }
      throw new IOException("it takes more than " + limits.time().toSeconds() + " s");
    } catch (ExecutionException failed) {
      throw withUserMessage(failed.getCause() == null ? failed : failed.getCause(), limits);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("it was interrupted");
    } finally {
      task.cancel(true);
    }
  }

  private static IOException withUserMessage(Throwable failure, DownloadLimits limits) {
    if (failure instanceof UnknownHostException) {
      return new IOException("cannot find the host " + failure.getMessage(), failure);
    }
    if (failure instanceof ConnectException) {
      return new IOException("cannot connect: " + failure.getMessage(), failure);
    }
    if (failure instanceof SocketTimeoutException) {
      return new IOException(
          "the server sent nothing for " + limits.silence().toSeconds() + " s", failure);
    }
    if (failure instanceof SSLException) {
      return new IOException("TLS failed: " + failure.getMessage(), failure);
    }
    return failure instanceof IOException ioFailure && ioFailure.getMessage() != null
        ? ioFailure
        : new IOException("the server's answer cannot be used: " + failure, failure);
  }
}
