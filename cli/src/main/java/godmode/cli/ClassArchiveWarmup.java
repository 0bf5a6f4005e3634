package godmode.cli;

import godmode.core.judgment.report.ReportRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * Runs the common commands on copies of the samples, which are in the current directory, so that
 * the JVM can archive the classes that they load. Only the launcher starts it.
 */
final class ClassArchiveWarmup {
  /**
   * Together they load nearly all classes that a check needs. Java 25 loads every archived class at
   * each start, so the documents and rare reports are left out.
   */
  private static final List<String> COMMANDS =
      List.of(
          "--version",
          "--help",
          "rules",
          "explain lone-voter",
          "distributed config-store --topology --format=mermaid",
          "distributed config-store shop --validate --explain --format=text --format=json=1"
              + " --format=sarif=2 --format=github=3 --format=markdown=4",
          "distributed shop --validate",
          "distributed platform --validate --since=HEAD",
          "check shop",
          "failures tickets",
          "fix shop",
          "simulate --list",
          "simulate raft --runs=1",
          "generate --list",
          "generate transactional-outbox --out=generated");

  private ClassArchiveWarmup() {}

  /** Takes no arguments. */
  public static void main(String[] args) throws IOException {
    WarmupRepository.write(Path.of("platform"));
    PrintWriter discardedOutput = new PrintWriter(Writer.nullWriter());
    Godmode.RunContext context =
        new Godmode.RunContext(
            Clock.systemUTC(),
            /* interactive= */ false,
            /* colours= */ true,
            /* user= */ "",
            ReportRequest.COLUMNS,
            /* automated= */ false);
    for (String command : COMMANDS) {
      Godmode.run(discardedOutput, discardedOutput, context, command.split(" "));
    }
  }
}
