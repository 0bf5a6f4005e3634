package godmode.formats.releases;

import godmode.formats.yaml.ConfigNode;
import java.util.Optional;

/** Maps chart repository aliases to their addresses. */
final class HelmRepositoryNames {
  private HelmRepositoryNames() {}

  /** The address under a name, in a mapping or in a list of {@code {name, url}}. */
  static Optional<String> address(ConfigNode all, String name) {
    return all.isMapping()
        ? all.text(name)
        : all.items().stream()
            .filter(one -> one.text("name").filter(name::equals).isPresent())
            .flatMap(one -> one.text("url").stream())
            .findFirst();
  }
}
