package godmode.formats.kustomize;

import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.RepositoryPath;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Applies {@code replacements}, which copy fields between objects. */
final class Replacements {
  private final KustomizationFile file;
  private final BuildState building;

  Replacements(KustomizationFile file, BuildState building) {
    this.file = file;
    this.building = building;
  }

  void apply(List<MutableResource> resources) {
    for (ConfigNode written : file.items("replacements")) {
      for (ConfigNode replacement :
          written.at("path").map(this::fromFile).orElse(List.of(written))) {
        apply(replacement, resources);
      }
    }
  }

  /** A file holds one, or a list of them. */
  private List<ConfigNode> fromFile(ConfigNode written) {
    Optional<SourceFile> found =
        written
            .text()
            .flatMap(text -> RepositoryPath.resolve(file.folder(), text))
            .flatMap(building::file);
    if (found.isEmpty()) {
      missing(written, "file " + written.written());
      return List.of();
    }
    building.use(found.get().path());
    return YamlReader.read(found.get()).roots().stream()
        .flatMap(root -> root.isSequence() ? root.items().stream() : List.of(root).stream())
        .toList();
  }

  private void apply(ConfigNode replacement, List<MutableResource> resources) {
    Optional<ConfigNode> value = value(replacement, resources);
    if (value.isEmpty()) {
      missing(replacement, "source");
      return;
    }
    for (ConfigNode target : items(replacement, "targets")) {
      Optional<ConfigNode> select = target.at("select").filter(ConfigNode::isMapping);
      if (select.isEmpty()) {
        continue;
      }
      PatchTarget selected = new PatchTarget(select.get());
      List<PatchTarget> rejected = items(target, "reject").stream().map(PatchTarget::new).toList();
      List<ConfigNode> paths = new ArrayList<>(items(target, "fieldPaths"));
      if (paths.isEmpty()) {
        paths.add(ConfigNode.scalar(target.place(), "metadata.name", true));
      }
      for (MutableResource resource : resources) {
        if (selected.matches(resource)
            && rejected.stream().noneMatch(other -> other.matches(resource))) {
          paths.forEach(path -> put(value.get(), path, target.at("options"), resource));
        }
      }
    }
  }

  private static Optional<ConfigNode> value(
      ConfigNode replacement, List<MutableResource> resources) {
    Optional<ConfigNode> given = replacement.at("sourceValue").filter(ConfigNode::isScalar);
    Optional<ConfigNode> source = replacement.at("source").filter(ConfigNode::isMapping);
    if (given.isPresent() || source.isEmpty()) {
      return given;
    }
    PatchTarget selected = new PatchTarget(source.get());
    FieldPath path = new FieldPath(source.get().text("fieldPath").orElse("metadata.name"));
    return resources.stream()
        .filter(selected::matches)
        .findFirst()
        .flatMap(resource -> path.find(resource.deployed()))
        .map(value -> part(value, source.get().at("options")));
  }

  private static ConfigNode part(ConfigNode value, Optional<ConfigNode> options) {
    String delimiter = options.flatMap(all -> all.text("delimiter")).orElse("");
    if (delimiter.isEmpty() || !value.isScalar()) {
      return value;
    }
    String[] parts = value.written().split(Pattern.quote(delimiter), -1);
    int index = index(options);
    return index >= 0 && index < parts.length
        ? ConfigNode.scalar(value.place(), parts[index], true)
        : value;
  }

  private void put(
      ConfigNode value, ConfigNode path, Optional<ConfigNode> options, MutableResource resource) {
    boolean create =
        options.flatMap(all -> all.at("create")).flatMap(ConfigNode::flag).orElse(false);
    Optional<SourceLocation> at = create ? Optional.of(value.place()) : Optional.empty();
    new FieldPath(path.written())
        .change(resource.root(), old -> changed(old, value, options), at)
        .ifPresentOrElse(resource::change, () -> missing(path, "field " + path.written()));
  }

  private static ConfigNode changed(
      ConfigNode old, ConfigNode value, Optional<ConfigNode> options) {
    String delimiter = options.flatMap(all -> all.text("delimiter")).orElse("");
    if (delimiter.isEmpty() || !old.isScalar() || !value.isScalar()) {
      return value;
    }
    List<String> parts =
        new ArrayList<>(List.of(old.written().split(Pattern.quote(delimiter), -1)));
    int index = index(options);
    if (index < 0) {
      parts.add(0, value.written());
    } else if (index >= parts.size()) {
      parts.add(value.written());
    } else {
      parts.set(index, value.written());
    }
    return ConfigNode.scalar(value.place(), String.join(delimiter, parts), true);
  }

  private static int index(Optional<ConfigNode> options) {
    return options
        .flatMap(all -> all.at("index"))
        .flatMap(ConfigNode::number)
        .orElse(0L)
        .intValue();
  }

  private void missing(ConfigNode at, String what) {
    building.problem(
        at.place(), "this replacement is not applied: its " + what + " is not found; correct it");
  }

  private static List<ConfigNode> items(ConfigNode written, String field) {
    return written.at(field).map(ConfigNode::items).orElse(List.of());
  }
}
