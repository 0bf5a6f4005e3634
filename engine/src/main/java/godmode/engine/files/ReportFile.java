package godmode.engine.files;

import godmode.engine.UserError;
import godmode.record.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The destination of a report that is written to a file. */
public final class ReportFile {
  private ReportFile() {}

  /**
   * Writes a report atomically, creating missing folders. Pipes and devices are written directly.
   *
   * @throws UserError if the write fails, or the path is a symbolic link
   */
  public static void write(Path file, String text) {
    try {
      boolean isPipeOrDevice =
          Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
      if (isPipeOrDevice) {
        Files.writeString(file, text, StandardCharsets.UTF_8);
      } else {
        AtomicFile.write(file, text);
      }
    } catch (IOException refused) {
      throw new UserError(String.valueOf(refused.getMessage()));
    }
  }
}
