package godmode.dev;

import com.fasterxml.jackson.databind.JsonNode;
import godmode.cli.Godmode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes one harmful or harmless edit at a time in a copy of each repository, and counts how many
 * godmode reports as worse: {@code dev/run Mutations CHECKOUT...}.
 */
public final class Mutations {
  /** Of each kind of edit, a repository gets the first and the last one. */
  private static final int EDITS_PER_KIND = 2;

  /** The exit codes of a review, and of a folder with nothing to review. */
  private static final List<Integer> NORMAL_EXIT_CODES = List.of(0, 1, 3, 4);

  /** Larger files are left out of the copy. */
  private static final long BYTES_MAX = 1 << 20;

  private final Map<Edit.Kind, Integer> editCounts = new EnumMap<>(Edit.Kind.class);
  private final Map<Edit.Kind, Integer> reportedWorseCounts = new EnumMap<>(Edit.Kind.class);

  private Mutations() {}

  public static void main(String[] checkouts) throws IOException, InterruptedException {
    if (checkouts.length == 0) {
      System.err.println("usage: dev/run Mutations CHECKOUT...");
      System.exit(2);
    }
    Mutations mutations = new Mutations();
    for (String checkout : checkouts) {
      mutations.mutate(Path.of(checkout).toRealPath());
    }
    mutations.printTotals();
  }

  /** The edits for the text files of a repository. */
  static List<Edit> edits(Map<String, String> files) {
    Map<Edit.Kind, List<Edit>> byKind = new EnumMap<>(Edit.Kind.class);
    files.forEach(
        (path, text) -> {
          // YAML files count, except below hidden top-level folders such as .github.
          if (path.matches("[^.].*\\.ya?ml")) {
            YamlText file = new YamlText(path, text);
            Stream.concat(HarmfulEdits.in(file).stream(), HarmlessEdits.in(file, files).stream())
                .forEach(it -> byKind.computeIfAbsent(it.kind(), k -> new ArrayList<>()).add(it));
          }
        });
    return byKind.values().stream()
        .map(
            editsOfKind ->
                editsOfKind.size() <= EDITS_PER_KIND
                    ? editsOfKind
                    : List.of(editsOfKind.get(0), editsOfKind.get(editsOfKind.size() - 1)))
        .flatMap(List::stream)
        .toList();
  }

  private void mutate(Path checkout) throws IOException, InterruptedException {
    Map<String, String> files = textFiles(checkout);
    Path workFolder = Files.createTempDirectory("mutations");
    try {
      // A checkout is named "owner+name", and its copy gets the repository's own name.
      Path copy = workFolder.resolve(checkout.getFileName().toString().replaceFirst(".*\\+", ""));
      write(Files.createDirectory(copy), files);
      git(copy, "init", "-q");
      git(copy, "add", "-Af", ".");
      git(
          copy,
          "-c",
          "user.name=base",
          "-c",
          "user.email=base@example.org",
          "commit",
          "-qm",
          "base");
      for (Edit edit : edits(files)) {
        write(copy, edit.written());
        for (String path : edit.deleted()) {
          Files.delete(copy.resolve(path));
        }
        git(copy, "add", "-Af", ".");
        count(checkout, edit, firstWorse(copy));
        git(copy, "reset", "-q", "--hard");
      }
    } finally {
      try (Stream<Path> paths = Files.walk(workFolder)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }

  private void count(Path checkout, Edit edit, Optional<String> firstWorseMessage) {
    editCounts.merge(edit.kind(), 1, Integer::sum);
    reportedWorseCounts.merge(edit.kind(), firstWorseMessage.isPresent() ? 1 : 0, Integer::sum);
    // Exactly the harmful edits must be reported as worse.
    String result = firstWorseMessage.isPresent() == edit.kind().isHarmful() ? "right" : "WRONG";
    System.out.printf(
        "%s\t%s\t%s\t%s\t%s%n",
        result, edit.kind(), checkout.getFileName(), edit.where(), firstWorseMessage.orElse("-"));
  }

  private void printTotals() {
    editCounts.forEach(
        (kind, count) ->
            System.out.println(
                kind + ": " + reportedWorseCounts.get(kind) + " of " + count + " worse"));
    for (boolean harmful : List.of(true, false)) {
      System.out.printf(
          "TOTAL %s: %d of %d worse%n",
          harmful ? "harmful" : "harmless",
          sum(reportedWorseCounts, harmful),
          sum(editCounts, harmful));
    }
  }

  private static int sum(Map<Edit.Kind, Integer> counts, boolean harmful) {
    return counts.entrySet().stream()
        .filter(it -> it.getKey().isHarmful() == harmful)
        .mapToInt(Map.Entry::getValue)
        .sum();
  }

  /** Reviews the edit in this process, which is many times faster than starting one for each. */
  private static Optional<String> firstWorse(Path repository) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Godmode.run(
            new PrintWriter(out),
            new PrintWriter(err),
            new Godmode.RunContext(
                Clock.systemUTC(), /* interactive= */ false, /* colours= */ false, /* user= */ ""),
            "distributed",
            repository.toString(),
            "--validate",
            "--since=HEAD",
            "--format=json",
            "--no-counterexamples",
            "--no-input");
    if (!NORMAL_EXIT_CODES.contains(exitCode)) {
      throw new IllegalStateException("godmode ended with " + exitCode + ": " + err);
    }
    JsonNode report = Json.read(out.toString());
    return Json.list(report, "changes").stream()
        .filter(change -> Json.text(change, "direction").equals("worse"))
        .map(change -> Json.text(change, "message"))
        .findFirst();
  }

  static Map<String, String> textFiles(Path checkout) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(checkout)) {
      for (Path path :
          paths.filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS)).toList()) {
        String name = checkout.relativize(path).toString().replace('\\', '/');
        if (!name.startsWith(".git/") && Files.size(path) <= BYTES_MAX) {
          text(path).ifPresent(text -> files.put(name, text));
        }
      }
    }
    return files;
  }

  private static Optional<String> text(Path file) throws IOException {
    try {
      return Optional.of(Files.readString(file));
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  private static void write(Path root, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = root.resolve(file.getKey());
      Files.createDirectories(path.resolveSibling("."));
      Files.writeString(path, file.getValue());
    }
  }

  private static void git(Path repository, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    Process git =
        new ProcessBuilder(command)
            .directory(repository.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (git.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + " failed in " + repository);
    }
  }
}
