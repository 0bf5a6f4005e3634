package godmode.detectors.deploy.lifecycle;

import godmode.core.evidence.Environment;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.yaml.ConfigNode;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code backups.yaml}, and the values to which its paths lead. */
final class BackupTable {
  private static final ConfigNode TABLE = Tables.read("backups.yaml");

  private BackupTable() {}

  static ConfigNode section(String name) {
    return TABLE.at(name).orElseThrow();
  }

  /** The entry of a section for the group and kind of an object. */
  static Optional<ConfigNode> entry(String section, KubernetesObject object) {
    return section(section).at(object.group() + "/" + object.kind());
  }

  /**
   * The first value of a document that is set, and not false, at one of the paths under a key of a
   * table entry. The root is the document, such as a manifest.
   */
  static Optional<ConfigNode> value(ConfigNode entry, String key, ConfigNode root) {
    return Tables.texts(entry, key).stream().flatMap(path -> at(root, path).stream()).findFirst();
  }

  /** The same as text; empty text if there is none. */
  static String text(ConfigNode entry, String key, ConfigNode root) {
    return value(entry, key, root).flatMap(ConfigNode::text).orElse("");
  }

  /** The first value at a path that is set, and not false. */
  static Optional<ConfigNode> at(ConfigNode root, String path) {
    Stream<ConfigNode> nodes = Stream.of(root);
    for (String key : path.split("\\.", -1)) {
      nodes =
          nodes
              .flatMap(it -> it.at(key).stream())
              .flatMap(it -> it.isSequence() ? it.items().stream() : Stream.of(it));
    }
    return nodes.filter(it -> !it.isNull() && it.flag().orElse(true)).findFirst();
  }

  /** Whether the files of one environment can back up what runs in another. */
  static boolean reaches(Environment backup, Environment store) {
    // Files in the DEFAULT environment name none, and so may belong to any.
    return backup.equals(store)
        || backup.equals(Environment.DEFAULT)
        || store.equals(Environment.DEFAULT);
  }
}
