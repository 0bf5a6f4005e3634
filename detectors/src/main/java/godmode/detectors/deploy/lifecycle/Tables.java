package godmode.detectors.deploy.lifecycle;

import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the data files of this package. */
final class Tables {
  private Tables() {}

  static ConfigNode read(String file) {
    try (InputStream stream =
        Objects.requireNonNull(Tables.class.getResourceAsStream(file), file)) {
      String text = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
      return YamlReader.read(SourceLocation.startOf(file), text).roots().get(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The texts at a path; one may stand without brackets. */
  static List<String> texts(ConfigNode entry, String path) {
    return entry.get(path).stream()
        .flatMap(value -> value.isSequence() ? value.items().stream() : Stream.of(value))
        .map(ConfigNode::written)
        .toList();
  }

  static List<ConfigNode> items(ConfigNode entry, String path) {
    return entry.get(path).map(ConfigNode::items).orElse(List.of());
  }
}
