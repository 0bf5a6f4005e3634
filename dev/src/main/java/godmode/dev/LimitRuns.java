package godmode.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Runs each {@link LimitCase} on real programs, with its conflict and with its fix, and records the
 * responses: {@code dev/run LimitRuns [PATTERN]}. {@code LimitRunsTest} compares godmode with them.
 */
public final class LimitRuns {
  static final Path TABLE = Table.LABELS.resolve("limit-runs.tsv");
  private static final String HEADER = "case\tfixed\trequests\tfailed\terrors\tcalls\tseconds";

  private LimitRuns() {}

  public static void main(String[] args) throws IOException {
    List<LimitCase> cases =
        LimitCase.all(LimitCase.FOLDER).stream()
            .filter(it -> args.length == 0 || it.name().matches(args[0]))
            .toList();
    if (args.length > 1 || cases.isEmpty()) {
      throw new IllegalArgumentException(
          "usage: dev/run LimitRuns [PATTERN], which matches a case in " + LimitCase.FOLDER);
    }
    for (LimitCase limitCase : cases) {
      for (boolean isFixed : List.of(false, true)) {
        save(limitCase.name() + "\t" + isFixed + "\t", run(limitCase, isFixed));
      }
    }
  }

  private static String run(LimitCase limitCase, boolean isFixed) throws IOException {
    try (LimitSystem system = new LimitSystem()) {
      LimitSystem.Published entry = system.start(limitCase.files(isFixed));
      long start = System.nanoTime();
      List<String> responseStatuses = limitCase.load().send(system, entry, limitCase.path());
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      List<String> errors = responseStatuses.stream().filter(it -> !it.equals("200")).toList();
      return "%d\t%d\t%s\t%d\t%d"
          .formatted(
              responseStatuses.size(),
              errors.size(),
              String.join(" ", new TreeSet<>(errors)),
              system.calls(),
              seconds);
    }
  }

  /**
   * Replaces the row of one run.
   *
   * @param key the first two columns, which identify the run, with a trailing tab
   * @param cells the remaining columns
   */
  private static void save(String key, String cells) throws IOException {
    System.out.println(key + cells);
    Stream<String> otherRows =
        Files.exists(TABLE)
            ? Files.readAllLines(TABLE).stream().skip(1).filter(it -> !it.startsWith(key))
            : Stream.empty();
    Files.write(
        TABLE,
        Stream.concat(Stream.of(HEADER), Stream.concat(otherRows, Stream.of(key + cells)).sorted())
            .toList());
  }
}
