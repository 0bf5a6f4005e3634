package godmode.formats.releases;

import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Single values by path, as {@code --set} takes them: {@code a.b=c,d[0].e=f}. */
final class HelmSetPaths {
  private HelmSetPaths() {}

  /** Parses a string of assignments into trees, in order. */
  static List<ConfigNode> of(ConfigNode text) {
    List<ConfigNode> trees = new ArrayList<>();
    for (String one : text.written().split("(?<!\\\\),(?![^{]*})|\\R", -1)) {
      int equals = one.indexOf('=');
      if (equals > 0) {
        String value = one.substring(equals + 1).strip().replace("\\,", ",");
        trees.add(
            tree(one.substring(0, equals).strip(), ConfigNode.scalar(text.place(), value, false)));
      }
    }
    return trees;
  }

  /** A value under a path, as a tree that holds nothing else. */
  static ConfigNode tree(String path, ConfigNode value) {
    String[] keys = path.split("(?<!\\\\)\\.", -1);
    ConfigNode tree = value;
    SourceLocation at = value.place();
    for (int i = keys.length - 1; i >= 0; i--) {
      String key = keys[i].replace("\\.", ".");
      int index = key.indexOf('[');
      if (index > 0) {
        tree = ConfigNode.sequence(at, List.of(tree));
        key = key.substring(0, index);
      }
      tree = ConfigNode.mapping(at, List.of(new ConfigNode.Entry(key, at, tree)));
    }
    return tree;
  }

  /** An assignment in parts: {@code {name: a.b, value: c}}. */
  static Optional<ConfigNode> ofParts(ConfigNode written) {
    Optional<String> path =
        written.text("name").or(() -> written.text("key")).or(() -> written.text("path"));
    Optional<ConfigNode> value = written.at("value").or(() -> written.at("values"));
    return path.isPresent() && value.isPresent()
        ? Optional.of(tree(path.get(), value.get()))
        : Optional.empty();
  }
}
