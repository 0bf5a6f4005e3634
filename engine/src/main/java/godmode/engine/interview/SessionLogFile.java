package godmode.engine.interview;

import godmode.record.ExclusiveLock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The session log: one appended row per session, with a header on first use.
 *
 * <p>Concurrent sessions take turns through a lock. If a killed session leaves a partial row, the
 * next one terminates that line first. A row that does not fit on the disk is rolled back.
 */
final class SessionLogFile {
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);

  private final Path file;

  SessionLogFile(Path file) {
    this.file = file;
  }

  /** Keeps other sessions from writing; empty if one of them takes too long. */
  Optional<ExclusiveLock> lock() throws IOException {
    return ExclusiveLock.acquire(file, LOCK_TIMEOUT);
  }

  /**
   * Appends a row.
   *
   * @param lock what {@link #lock} gave
   * @param header the first line of a new file, with its line end
   * @param row with its line end
   */
  static void append(ExclusiveLock lock, String header, String row) throws IOException {
    FileChannel channel = lock.channel();
    long size = channel.size();
    String text = size == 0 ? header + row : (endsLine(channel, size) ? row : "\n" + row);
    ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    channel.position(size);
    boolean isWritten = false;
    try {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      // The argument also flushes the file's metadata, such as its new length.
      channel.force(true);
      isWritten = true;
    } finally {
      if (!isWritten) {
        channel.truncate(size);
      }
    }
  }

  private static boolean endsLine(FileChannel channel, long size) throws IOException {
    ByteBuffer lastByte = ByteBuffer.allocate(1);
    channel.read(lastByte, size - 1);
    return lastByte.get(0) == '\n';
  }
}
