package godmode.dev;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs programs such as {@code helm} without network. */
final class RealTools {
  private RealTools() {}

  /**
   * Runs a command in a network namespace of its own, and returns its output; empty if it fails.
   */
  static Optional<String> run(Path folder, String... command) throws Exception {
    List<String> isolatedCommand = new ArrayList<>(List.of("unshare", "--map-root-user", "--net"));
    isolatedCommand.addAll(List.of(command));
    Path outputFile = Files.createTempFile("out", ".txt");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(isolatedCommand)
              .directory(folder.toFile())
              .redirectOutput(outputFile.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      builder.environment().put("PWD", folder.toString());
      Process process = builder.start();
      if (!process.waitFor(5, TimeUnit.MINUTES)) {
        process.destroyForcibly().waitFor();
        return Optional.empty();
      }
      return process.exitValue() == 0
          ? Optional.of(Files.readString(outputFile, StandardCharsets.UTF_8))
          : Optional.empty();
    } finally {
      Files.delete(outputFile);
    }
  }
}
