package godmode.dev;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Shows which findings appear and disappear between two builds, in the pinned repositories of
 * {@code dev/labels/findings.tsv}: {@code dev/run FindingsDiff OLD-LAUNCHER NEW-LAUNCHER
 * CHECKOUTS}. A finding that has a label is printed with it.
 */
public final class FindingsDiff {
  private FindingsDiff() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (arguments.length != 3) {
      System.err.println("usage: dev/run FindingsDiff OLD-LAUNCHER NEW-LAUNCHER CHECKOUTS");
      System.exit(2);
    }
    List<FindingLabel> labels = FindingLabel.read(Table.LABELS.resolve(FindingLabel.FILE));
    Map<String, String> commitsByRepository = new TreeMap<>();
    labels.forEach(label -> commitsByRepository.put(label.repository(), label.commit()));
    for (String repository : commitsByRepository.keySet()) {
      Path checkout = Launcher.checkout(Path.of(arguments[2]), repository);
      if (!Files.isDirectory(checkout)) {
        System.out.println("missing: " + repository + " at " + commitsByRepository.get(repository));
        continue;
      }
      List<FindingLabel> repositoryLabels =
          labels.stream().filter(label -> label.repository().equals(repository)).toList();
      List<String> lines =
          difference(
              new Launcher(arguments[0]).validate(checkout),
              new Launcher(arguments[1]).validate(checkout),
              repositoryLabels);
      System.out.println(repository + ": " + lines.size() + " differences");
      lines.forEach(line -> System.out.println("  " + line));
    }
  }

  /** One line for each finding that only one of two reports has, by fingerprint. */
  static List<String> difference(JsonNode before, JsonNode after, List<FindingLabel> labels) {
    return Stream.concat(
            onlyIn(before, after).stream().map(finding -> "- " + describe(finding, labels)),
            onlyIn(after, before).stream().map(finding -> "+ " + describe(finding, labels)))
        .toList();
  }

  private static List<JsonNode> onlyIn(JsonNode report, JsonNode other) {
    List<String> otherFingerprints =
        Json.list(other, "findings").stream().map(it -> Json.text(it, "fingerprint")).toList();
    return Json.list(report, "findings").stream()
        .filter(finding -> !otherFingerprints.contains(Json.text(finding, "fingerprint")))
        .toList();
  }

  private static String describe(JsonNode finding, List<FindingLabel> labels) {
    JsonNode firstLocation = finding.path("locations").path(0);
    String rule = Json.text(finding, "rule");
    String file = Json.text(firstLocation, "file");
    int line = firstLocation.path("line").asInt();
    String label =
        labels.stream()
            .filter(it -> it.rule().equals(rule) && it.file().equals(file) && it.line() == line)
            .map(it -> " (" + it.verdict().word() + ")")
            .findFirst()
            .orElse("");
    return rule + label + " " + file + ":" + line + ": " + Json.text(finding, "message");
  }
}
