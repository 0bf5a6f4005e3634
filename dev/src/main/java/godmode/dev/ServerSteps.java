package godmode.dev;

import godmode.reproduce.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a real server on the data of another version or other settings, and records what happens:
 * {@code dev/run ServerSteps FOLDER}. FOLDER has a conda-forge environment for each build in the
 * table, named as in {@code postgresql-17.10}; those of MySQL also need {@code mysql-client}. Only
 * rows without an answer are run. {@code ServerStepsTest} compares godmode with the answers.
 */
public final class ServerSteps {

  /** Each row is one step: the build and the settings before and after it, then the answer. */
  static final Path TABLE = Table.LABELS.resolve("server-steps.tsv");

  /** The answer for a step after which the server runs with its data. */
  static final String SAFE = "keeps";

  private ServerSteps() {}

  public static void main(String[] args) throws IOException {
    if (args.length != 1) {
      throw new IllegalArgumentException("usage: dev/run ServerSteps FOLDER");
    }
    List<Table.Row> rows = Table.read(TABLE);
    List<String> lines = new ArrayList<>(List.of(String.join("\t", rows.get(0).columns())));
    rows.forEach(row -> lines.add(String.join("\t", row.cells())));
    for (int i = 0; i < rows.size(); i++) {
      Table.Row row = rows.get(i);
      if (row.get("answer").isEmpty()) {
        String answer = answer(Path.of(args[0]), row);
        // The first line is the header, and the answer follows the four columns that describe the
        // step.
        lines.set(i + 1, String.join("\t", row.cells().subList(0, 4)) + "\t" + answer);
        System.out.println(lines.get(i + 1));
        Files.write(TABLE, lines);
      }
    }
  }

  private static String answer(Path builds, Table.Row row) throws IOException {
    try (Sandbox sandbox = new Sandbox()) {
      Path volume = sandbox.directory("volume");
      ServerBuild oldBuild =
          ServerBuild.of(sandbox, builds.resolve(row.get("before")), row.words("settings-before"));
      ServerBuild newBuild =
          ServerBuild.of(sandbox, builds.resolve(row.get("after")), row.words("settings-after"));
      if (!oldBuild.start(volume)) {
        throw new IllegalStateException(row.get("before") + " does not start without data");
      }
      oldBuild.write();
      oldBuild.stop();
      if (!newBuild.start(volume)) {
        // The data is only to blame if the same server starts without it.
        if (!newBuild.start(sandbox.directory("empty"))) {
          throw new IllegalStateException(row.get("after") + " does not start without data");
        }
        return "does-not-start";
      }
      if (newBuild.hasData()) {
        return SAFE;
      }
      newBuild.stop();
      // The old build tells whether the data is only hidden from the new one, or gone.
      return oldBuild.start(volume) && oldBuild.hasData() ? "starts-empty" : "destroys";
    }
  }
}
