package godmode.formats.compose;

import godmode.formats.RepositoryPath;
import godmode.formats.variables.Variables;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Resolves {@code include}. Included projects keep their own folders and variables. */
final class IncludeResolver {
  /** Includes beyond this number are not read, over one project. */
  static final int INCLUDES_MAX = 200;

  private static final List<String> SHARED =
      List.of("services", "networks", "volumes", "configs", "secrets");

  private final ProjectReadState reading;
  private final Set<String> including = new LinkedHashSet<>();
  private int included;

  IncludeResolver(ProjectReadState reading) {
    this.reading = reading;
  }

  /** Adds the includes to a merged project. Included content never overrides existing content. */
  ConfigNode into(ConfigNode root, String folder, Variables variables) {
    ConfigNode all = root;
    for (ConfigNode item : root.at("include").map(ConfigNode::items).orElse(List.of())) {
      List<String> paths = paths(item, folder);
      String key = String.join(" ", paths);
      if (paths.isEmpty()) {
        continue;
      }
      if (++included > INCLUDES_MAX) {
        reading.problem(
            item.place(),
            "more than " + INCLUDES_MAX + " includes, the rest was skipped; use fewer");
        break;
      }
      if (!including.add(key)) {
        reading.problem(item.place(), "'include' of " + key + " is circular; break the cycle");
        continue;
      }
      reading.include(paths);
      all = joined(all, included(item, paths, folder, variables), item);
      including.remove(key);
    }
    return all;
  }

  /** Marks files as being read, so that they cannot include themselves. */
  void enter(List<String> paths) {
    including.add(String.join(" ", paths));
  }

  private List<String> paths(ConfigNode item, String folder) {
    List<ConfigNode> written = new ArrayList<>();
    ConfigNode path = item.isMapping() ? item.at("path").orElse(item) : item;
    written.addAll(path.isSequence() ? path.items() : List.of(path));
    List<String> paths = new ArrayList<>();
    for (ConfigNode one : written) {
      Optional<String> resolved = one.text().flatMap(text -> RepositoryPath.resolve(folder, text));
      if (resolved.isEmpty() || reading.snapshot().file(resolved.get()).isEmpty()) {
        reading.problem(
            one.place(),
            "'include' of "
                + one.written()
                + " matches no file in the reviewed directory; correct it");
      } else {
        paths.add(resolved.get());
      }
    }
    return paths;
  }

  private ConfigNode included(
      ConfigNode item, List<String> paths, String folder, Variables variables) {
    String own =
        item.text("project_directory")
            .flatMap(text -> RepositoryPath.resolve(folder, text))
            .orElse(RepositoryPath.folder(paths.get(0)));
    Variables below = Variables.NONE;
    Optional<ConfigNode> written = item.at("env_file");
    List<ConfigNode> envFiles =
        written.map(w -> w.isSequence() ? w.items() : List.of(w)).orElse(List.of());
    if (written.isEmpty()) {
      below = ProjectReader.variables(reading.snapshot(), RepositoryPath.join(own, ".env"));
    }
    for (ConfigNode file : envFiles) {
      Optional<String> path = file.text().flatMap(text -> RepositoryPath.resolve(folder, text));
      if (path.isPresent()) {
        below = ProjectReader.variables(reading.snapshot(), path.get()).over(below);
      }
    }
    return new ProjectReader(reading, this, own, variables.over(below)).merged(paths);
  }

  private ConfigNode joined(ConfigNode all, ConfigNode included, ConfigNode item) {
    ConfigNode result = all;
    for (String key : SHARED) {
      Optional<ConfigNode> more = included.at(key).filter(ConfigNode::isMapping);
      if (more.isPresent()) {
        ConfigNode old =
            result
                .at(key)
                .filter(ConfigNode::isMapping)
                .orElse(ConfigTreeCopier.empty(more.get().place()));
        result = ConfigTreeCopier.with(result, key, united(key, old, more.get(), item));
      }
    }
    return result;
  }

  private ConfigNode united(String key, ConfigNode old, ConfigNode more, ConfigNode item) {
    List<ConfigNode.Entry> entries = new ArrayList<>(old.entries());
    for (ConfigNode.Entry entry : more.entries()) {
      Optional<ConfigNode.Entry> same = old.entry(entry.key());
      if (same.isEmpty()) {
        entries.add(entry);
      } else if (key.equals("services") && !same.get().keyPlace().equals(entry.keyPlace())) {
        reading.problem(
            item.place(),
            "service "
                + entry.key()
                + " is included from "
                + entry.keyPlace()
                + " and is also defined in "
                + same.get().keyPlace()
                + ", which counts; rename one");
      }
    }
    return ConfigNode.mapping(old.place(), entries);
  }
}
