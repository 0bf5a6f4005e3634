package godmode.formats.compose;

import godmode.core.fact.SourceLocation;
import godmode.formats.variables.Interpolation;
import godmode.formats.variables.Variables;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import godmode.formats.yaml.YamlFile;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Loads one Compose file: normalizes it, interpolates variables and makes paths root-relative. It
 * does not resolve {@code extends}.
 */
final class FileLoader {
  private final ProjectReadState reading;
  private final Interpolation interpolation;
  private final Map<String, Optional<ConfigNode>> loaded = new HashMap<>();

  FileLoader(ProjectReadState reading, Variables variables) {
    this.reading = reading;
    this.interpolation = new Interpolation(variables);
  }

  /**
   * Loads a file; its documents are merged over one another, as Compose does.
   *
   * @param folder what relative paths in it are relative to
   * @return a mapping; empty if the file does not exist
   */
  Optional<ConfigNode> load(String path, String folder) {
    Optional<ConfigNode> known = loaded.get(path + "\n" + folder);
    if (known != null) {
      return known;
    }
    reading.relativeTo(path, folder);
    Optional<ConfigNode> read = reading.yaml(path).map(file -> read(file, folder));
    loaded.put(path + "\n" + folder, read);
    return read;
  }

  private ConfigNode read(YamlFile file, String folder) {
    ServicePathResolver paths = new ServicePathResolver(folder);
    Optional<ConfigNode> all = Optional.empty();
    for (ConfigNode root : file.roots()) {
      if (!root.isMapping()) {
        reading.problem(root.place(), "a Compose file must be a mapping with 'services:'");
        continue;
      }
      ConfigNode shaped = interpolation.tree(ComposeNormalizer.normal(root));
      ConfigNode document =
          ConfigTreeCopier.change(
              shaped, "services", services -> ConfigTreeCopier.map(services, paths::service));
      all = Optional.of(all.map(below -> MergeRules.files(below, document)).orElse(document));
    }
    return all.orElseGet(() -> ConfigTreeCopier.empty(SourceLocation.startOf(file.file())));
  }
}
