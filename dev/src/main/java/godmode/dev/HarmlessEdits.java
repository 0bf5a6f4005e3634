package godmode.dev;

import godmode.dev.Edit.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds edits that leave a system as it is, in files that mention a store. */
final class HarmlessEdits {
  private static final Pattern PRODUCT = Pattern.compile("(?i)" + HarmfulEdits.PRODUCTS);

  /** Matches {@code image: redis:7.2.4}. Group 2 is the patch number, and group 1 all before it. */
  private static final Pattern PATCH_VERSION =
      Pattern.compile("((?:image|tag):.*\\d+\\.\\d+\\.)(\\d{1,6})");

  private final YamlText file;
  private final Map<String, String> textsByPath;
  private final List<Edit> edits = new ArrayList<>();

  private HarmlessEdits(YamlText file, Map<String, String> repository) {
    this.file = file;
    this.textsByPath = repository;
  }

  /**
   * The edits that start from one file.
   *
   * @param repository all text files by path
   */
  static List<Edit> in(YamlText file, Map<String, String> repository) {
    HarmlessEdits finder = new HarmlessEdits(file, repository);
    // The text of a template does not show what is rendered.
    if (PRODUCT.matcher(file.content()).find() && !file.content().contains("{{")) {
      finder.rename();
      finder.reorder();
      finder.move();
    }
    file.find(PATCH_VERSION.pattern())
        .filter(line -> PRODUCT.matcher(file.line(line) + file.keyPath(line)).find())
        .forEach(finder::bump);
    return finder.edits;
  }

  private void bump(int line) {
    Matcher version = PATCH_VERSION.matcher(file.line(line));
    if (version.find()) {
      String bumpedText = version.group(1) + (Integer.parseInt(version.group(2)) + 1);
      edits.add(
          Edit.of(
              Kind.PATCH_VERSION,
              line,
              file.rewrite(line, PATCH_VERSION.pattern(), Matcher.quoteReplacement(bumpedText))));
    }
  }

  /** Renames a service or workload everywhere, unless its name is also that of its product. */
  private void rename() {
    // Names of Compose services and of workloads are indented by at most four spaces.
    file.find("^ {1,4}[\\w-]+:")
        .filter(line -> file.keyPath(line).equals("services") || isWorkloadName(line))
        .forEach(
            line -> {
              String name =
                  isWorkloadName(line)
                      ? file.line(line).replaceAll(".*: *\"?|\"", "")
                      : file.key(line);
              // A name with a dash, underscore or digit, such as "orders-db", is not just a
              // product's name.
              if (name.matches("[a-z][\\w-]*[-_\\d][\\w-]*")
                  && PRODUCT.matcher(file.document(line)).find()) {
                edits.add(
                    new Edit(
                        Kind.RENAME, file.path() + ":" + (line + 1), renamed(name), List.of()));
              }
            });
  }

  private boolean isWorkloadName(int line) {
    return file.key(line).equals("name")
        && file.keyPath(line).equals("metadata")
        && file.document(line).matches("(?s).*kind: (StatefulSet|Deployment|Cluster)\\b.*");
  }

  private Map<String, String> renamed(String name) {
    // Paths and images keep their names, because those are not renamed with it.
    Pattern nameAsWord =
        Pattern.compile(
            "(?<![\\w-])(?<![^/]/)" + Pattern.quote(name) + "(?![\\w/]|\\.(ya?ml|conf|env)\\b)");
    Map<String, String> editedFiles = new TreeMap<>();
    textsByPath.forEach(
        (path, text) -> {
          if (nameAsWord.matcher(text).find()) {
            editedFiles.put(
                path,
                Arrays.stream(text.split("\n", -1))
                    .map(
                        line ->
                            // An image keeps its name even if it equals that of the service.
                            line.contains("image:")
                                ? line
                                : nameAsWord.matcher(line).replaceAll("new-" + name))
                    .collect(Collectors.joining("\n")));
          }
        });
    return editedFiles;
  }

  /** Reverses the documents of a file, or the services of a Compose file without anchors. */
  private void reorder() {
    List<String> documents = new ArrayList<>(List.of(file.content().split("(?m)^---\\s*$", -1)));
    documents.removeIf(String::isBlank);
    if (documents.size() > 1) {
      Collections.reverse(documents);
      edits.add(
          Edit.of(Kind.REORDER, 0, new YamlText(file.path(), String.join("\n---\n", documents))));
    }
    file.find("^services:")
        // A YAML anchor must stay before its aliases.
        .filter(line -> file.children(line).size() > 1 && !file.block(line).contains(": &"))
        .forEach(
            line -> {
              List<String> services = new ArrayList<>();
              for (int service : file.children(line)) {
                services.add(
                    0, String.join("\n", file.lines().subList(service, file.end(service))));
              }
              edits.add(
                  Edit.of(
                      Kind.REORDER,
                      line,
                      file.replace(line + 1, file.end(line), String.join("\n", services))));
            });
  }

  /** Moves a manifest that no other YAML file names, or gives a Compose file its other name. */
  private void move() {
    String name = file.path().replaceFirst(".*/", "");
    String folder = file.path().substring(0, file.path().length() - name.length());
    // A file that another one names, as a kustomization does, cannot move without breaking it.
    boolean isReferenced =
        textsByPath.entrySet().stream()
            .anyMatch(
                other -> other.getKey().matches(".*\\.ya?ml") && other.getValue().contains(name));
    String target = "";
    if (name.matches("docker-compose\\.ya?ml")) {
      target = folder + "compose.yaml";
    } else if (file.find("^kind: (StatefulSet|Deployment|Cluster)\\b").findAny().isPresent()
        // A Helm template is left in its chart.
        && !folder.contains("templates/")) {
      target = folder + "workloads/" + name;
    }
    if (!target.isEmpty() && !isReferenced && !textsByPath.containsKey(target)) {
      edits.add(
          new Edit(Kind.MOVE, file.path(), Map.of(target, file.content()), List.of(file.path())));
    }
  }
}
