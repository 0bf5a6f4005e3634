package godmode.formats.kustomize;

import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Strategic merge patches as the Kubernetes API defines them: mappings merge, null removes, lists
 * of the built-in kinds merge by their key, other lists are replaced, {@code $patch} directs.
 */
final class StrategicMerge {
  private static final String DIRECTIVE = "$patch";

  /** Fields whose items have a key (patchMergeKey in the API's Go types). */
  private static final Map<String, List<String>> KEYS =
      Map.ofEntries(
          Map.entry("containers", List.of("name")),
          Map.entry("initContainers", List.of("name")),
          Map.entry("ephemeralContainers", List.of("name")),
          Map.entry("env", List.of("name")),
          Map.entry("volumes", List.of("name")),
          Map.entry("volumeMounts", List.of("mountPath")),
          Map.entry("volumeDevices", List.of("devicePath")),
          Map.entry("ports", List.of("containerPort", "port")),
          Map.entry("imagePullSecrets", List.of("name")),
          Map.entry("secrets", List.of("name")),
          Map.entry("hostAliases", List.of("ip")),
          Map.entry("topologySpreadConstraints", List.of("topologyKey")));

  private final boolean lists;

  private StrategicMerge(boolean lists) {
    this.lists = lists;
  }

  /**
   * Merges a patch over an object.
   *
   * @param builtIn whether the object's lists have keys; those of custom resources have none
   * @return empty if the patch deletes the object
   */
  static Optional<ConfigNode> merge(ConfigNode base, ConfigNode patch, boolean builtIn) {
    return directive(patch).equals("delete")
        ? Optional.empty()
        : Optional.of(new StrategicMerge(builtIn).mapping(base, patch));
  }

  private ConfigNode mapping(ConfigNode base, ConfigNode patch) {
    if (directive(patch).equals("replace")) {
      return ConfigTreeCopier.without(patch, DIRECTIVE);
    }
    Map<String, ConfigNode.Entry> merged = new LinkedHashMap<>();
    base.entries().forEach(entry -> merged.put(entry.key(), entry));
    for (ConfigNode.Entry entry : patch.entries()) {
      if (entry.key().startsWith("$")) {
        continue;
      }
      Optional<ConfigNode> old = base.at(entry.key());
      if (entry.value().isNull() || directive(entry.value()).equals("delete")) {
        merged.remove(entry.key());
      } else {
        ConfigNode value = value(entry.key(), old, entry.value());
        ConfigNode.Entry named =
            value.isMapping() ? merged.getOrDefault(entry.key(), entry) : entry;
        merged.put(entry.key(), ConfigTreeCopier.entry(named, value));
      }
    }
    return ConfigNode.mapping(base.place(), List.copyOf(merged.values()));
  }

  private ConfigNode value(String field, Optional<ConfigNode> old, ConfigNode patch) {
    if (patch.isMapping()) {
      return mapping(
          old.filter(ConfigNode::isMapping).orElse(ConfigTreeCopier.empty(patch.place())), patch);
    }
    Optional<String> key =
        lists && patch.isSequence()
            ? KEYS.getOrDefault(field, List.of()).stream()
                .filter(name -> patch.items().stream().anyMatch(item -> item.at(name).isPresent()))
                .findFirst()
            : Optional.empty();
    return key.isPresent() && old.filter(ConfigNode::isSequence).isPresent()
        ? list(key.get(), old.get(), patch)
        : withoutDirectives(patch);
  }

  private ConfigNode list(String key, ConfigNode old, ConfigNode patch) {
    boolean replaces =
        patch.items().stream().anyMatch(i -> directive(i).equals("replace") && i.at(key).isEmpty());
    Map<String, ConfigNode> items = new LinkedHashMap<>();
    if (!replaces) {
      for (ConfigNode item : old.items()) {
        items.put(identity(key, item, items.size()), item);
      }
    }
    for (ConfigNode item : patch.items()) {
      String identity = identity(key, item, items.size());
      if (directive(item).equals("delete")) {
        items.remove(identity);
      } else if (item.entries().size() != 1 || item.at(DIRECTIVE).isEmpty()) {
        ConfigNode before = items.getOrDefault(identity, ConfigTreeCopier.empty(item.place()));
        items.put(identity, mapping(before, item));
      }
    }
    return ConfigNode.sequence(old.place(), List.copyOf(items.values()));
  }

  private static String identity(String key, ConfigNode item, int position) {
    return item.text(key).map(text -> "=" + text).orElse("#" + position);
  }

  private static ConfigNode withoutDirectives(ConfigNode patch) {
    if (!patch.isSequence()) {
      return patch;
    }
    List<ConfigNode> items = new ArrayList<>();
    for (ConfigNode item : patch.items()) {
      if (item.at(DIRECTIVE).isEmpty() || directive(item).equals("merge")) {
        items.add(ConfigTreeCopier.without(item, DIRECTIVE));
      }
    }
    return patch.items().stream().anyMatch(item -> item.at(DIRECTIVE).isPresent())
        ? ConfigNode.sequence(patch.place(), items)
        : patch;
  }

  private static String directive(ConfigNode value) {
    return value.isMapping() ? value.text(DIRECTIVE).orElse("") : "";
  }
}
