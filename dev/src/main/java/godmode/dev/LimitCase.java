package godmode.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Compose project in {@code dev/limits} in which two limits, such as timeouts, conflict, with the
 * edit that fixes it.
 *
 * @param name the name of the case, which is also that of its folder
 * @param rule the rule that should report the conflict
 * @param load the pattern of requests that brings out the conflict
 * @param path the URL path of its requests
 * @param files the texts of its files by name, with the conflict
 * @param fixedFiles the same after the fix
 */
record LimitCase(
    String name,
    String rule,
    LimitLoad load,
    String path,
    Map<String, String> files,
    Map<String, String> fixedFiles) {
  static final Path FOLDER = Path.of("dev", "limits");

  static List<LimitCase> all(Path folder) throws IOException {
    List<LimitCase> cases = new ArrayList<>();
    for (Table.Row row : Table.read(folder.resolve("cases.tsv"))) {
      Map<String, String> files = new TreeMap<>();
      for (String subfolder : List.of("common", row.get("case"))) {
        try (Stream<Path> paths = Files.list(folder.resolve(subfolder))) {
          for (Path file : paths.toList()) {
            files.put(file.getFileName().toString(), Files.readString(file));
          }
        }
      }
      Map<String, String> fixed = new TreeMap<>(files);
      fixed.computeIfPresent(
          row.get("file"), (name, text) -> text.replace(row.get("conflict"), row.get("fix")));
      LimitLoad load = LimitLoad.valueOf(row.get("load").toUpperCase(Locale.ROOT));
      cases.add(
          new LimitCase(row.get("case"), row.get("rule"), load, row.get("path"), files, fixed));
    }
    return cases;
  }

  Map<String, String> files(boolean isFixed) {
    return isFixed ? fixedFiles : files;
  }
}
