package godmode.formats.kustomize;

import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.FileTypes;
import godmode.formats.ReadProblem;
import godmode.formats.RepositoryPath;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Generates the ConfigMaps and Secrets of a kustomization. Values keep their source location. Names
 * get no hash suffix, because references to them have none either.
 */
final class Generators {
  /** Missing keys and certificates, like missing dashboards, cannot change a review. */
  private static final Set<String> NO_SETTINGS = Set.of("crt", "key", "pem", "jks", "p12");

  private final KustomizationFile file;
  private final BuildState building;

  Generators(KustomizationFile file, BuildState building) {
    this.file = file;
    this.building = building;
  }

  void apply(List<MutableResource> resources) {
    for (ConfigNode written : file.items("configMapGenerator")) {
      generate("ConfigMap", "data", written, resources);
    }
    for (ConfigNode written : file.items("secretGenerator")) {
      generate("Secret", "stringData", written, resources);
    }
  }

  private void generate(
      String kind, String field, ConfigNode written, List<MutableResource> resources) {
    Optional<ConfigNode> name = written.at("name").filter(ConfigNode::isScalar);
    if (name.isEmpty()) {
      return;
    }
    ConfigNode data = ConfigNode.mapping(written.place(), List.copyOf(data(written).values()));
    String behavior = written.text("behavior").orElse("create");
    Optional<MutableResource> old =
        resources.stream()
            .filter(other -> other.kind().equals(kind) && other.isCalled(name.get().written()))
            .findFirst();
    if (old.isPresent()) {
      ConfigNode before =
          old.get().root().at(field).orElse(ConfigTreeCopier.empty(written.place()));
      ConfigNode after =
          behavior.equals("merge")
              ? ConfigNode.mapping(
                  before.place(),
                  Stream.concat(before.entries().stream(), data.entries().stream()).toList())
              : data;
      old.get().change(ConfigTreeCopier.with(old.get().root(), field, after));
      return;
    }
    SourceLocation at = written.place();
    ConfigNode metadata =
        ConfigNode.mapping(
            at, List.of(new ConfigNode.Entry("name", name.get().place(), name.get())));
    resources.add(
        new MutableResource(
            ConfigNode.mapping(
                at,
                List.of(
                    new ConfigNode.Entry("apiVersion", at, ConfigNode.scalar(at, "v1", true)),
                    new ConfigNode.Entry("kind", at, ConfigNode.scalar(at, kind, true)),
                    new ConfigNode.Entry("metadata", at, metadata),
                    new ConfigNode.Entry(field, at, data)))));
  }

  private Map<String, ConfigNode.Entry> data(ConfigNode written) {
    Map<String, ConfigNode.Entry> data = new LinkedHashMap<>();
    for (ConfigNode item : items(written, "literals")) {
      String text = item.written();
      int split = text.indexOf('=');
      if (split > 0) {
        SourceLocation start = item.textPlace();
        SourceLocation at =
            new SourceLocation(start.file(), start.line(), start.column() + split + 1);
        put(
            data,
            text.substring(0, split),
            start,
            ConfigNode.scalar(at, unquoted(text.substring(split + 1)), true));
      }
    }
    for (ConfigNode item : items(written, "files")) {
      String text = item.written();
      String path = text.substring(text.indexOf('=') + 1);
      String key =
          text.contains("=") ? text.substring(0, text.indexOf('=')) : RepositoryPath.name(path);
      source(item, path)
          .filter(found -> found.text().isPresent()) // binaryData holds no settings
          .ifPresent(
              found -> {
                SourceLocation start = SourceLocation.startOf(found.path());
                put(
                    data,
                    key,
                    item.place(),
                    ConfigNode.scalar(start, found.text().orElse(""), true));
              });
    }
    List<ConfigNode> variables = new ArrayList<>(items(written, "envs"));
    written.at("env").filter(ConfigNode::isScalar).ifPresent(variables::add);
    for (ConfigNode item : variables) {
      source(item, item.written())
          .ifPresent(
              found ->
                  variables(found).forEach((key, value) -> put(data, key, value.place(), value)));
    }
    return data;
  }

  /** Quotes around a literal are stripped; in files they are part of the value. */
  private static String unquoted(String value) {
    boolean quoted =
        value.length() > 1
            && (value.charAt(0) == '"' || value.charAt(0) == '\'')
            && value.charAt(0) == value.charAt(value.length() - 1);
    return quoted ? value.substring(1, value.length() - 1) : value;
  }

  /** The variables of a file. Everything after the first equals sign is the value, verbatim. */
  private static Map<String, ConfigNode> variables(SourceFile file) {
    Map<String, ConfigNode> values = new LinkedHashMap<>();
    int number = 0;
    for (String line : file.text().orElse("").lines().toList()) {
      number++;
      String text = line.stripLeading();
      int equals = text.indexOf('=');
      if (!text.startsWith("#") && equals > 0) {
        SourceLocation at = new SourceLocation(file.path(), number, line.indexOf('=') + 2);
        values.put(
            text.substring(0, equals), ConfigNode.scalar(at, text.substring(equals + 1), true));
      }
    }
    return values;
  }

  private static void put(
      Map<String, ConfigNode.Entry> data, String key, SourceLocation at, ConfigNode value) {
    data.put(key, new ConfigNode.Entry(key, at, value));
  }

  private Optional<SourceFile> source(ConfigNode item, String path) {
    Optional<SourceFile> found =
        RepositoryPath.resolve(file.folder(), path).flatMap(building::file);
    if (found.isEmpty()) {
      String what =
          "generator file " + path + " is not in the reviewed directory; add it or its example";
      boolean isDetail =
          NO_SETTINGS.contains(FileTypes.extension(path)) || path.contains("ashboard");
      building.problem(new ReadProblem(item.place(), what, isDetail));
    } else {
      building.use(found.get().path());
    }
    return found;
  }

  private static List<ConfigNode> items(ConfigNode written, String field) {
    return written.at(field).map(ConfigNode::items).orElse(List.of());
  }
}
