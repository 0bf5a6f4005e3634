package godmode.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A change of a Terraform root in {@code replacements/references.txt}, which explains the format.
 */
record ReferenceCase(String name, List<String> lines) {
  private static final String FILE = "# file ";

  static List<ReferenceCase> in(Path folder) throws IOException {
    return Stream.of(Files.readString(folder.resolve("references.txt")).split("\n== ", -1))
        .skip(1)
        .map(it -> it.lines().toList())
        .map(it -> new ReferenceCase(it.get(0), it.subList(1, it.size())))
        .toList();
  }

  Map<String, String> before() {
    return filesWithout("+");
  }

  Map<String, String> after() {
    return filesWithout("-");
  }

  private Map<String, String> filesWithout(String mark) {
    String file = "main.tf";
    Map<String, String> files = new TreeMap<>(Map.of(file, "variable \"team\" {}\n"));
    for (String line : lines) {
      if (line.startsWith(FILE)) {
        file = line.substring(FILE.length());
      } else if (!line.startsWith(mark)) {
        files.merge(file, line.replaceFirst("^[-+]", "") + "\n", String::concat);
      }
    }
    return files;
  }
}
