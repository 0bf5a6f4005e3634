package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A group of pods in an operator's resource, such as a node pool.
 *
 * @param layers the group itself, then what it inherits from
 * @param at where its defaults are reported
 */
record OperatorPodGroup(List<ConfigNode> layers, SourceLocation at) {
  /** The values at a path, which may pass through the items of lists: {@code racks[].size}. */
  static List<ConfigNode> select(ConfigNode root, String path) {
    int list = path.indexOf("[]");
    if (list < 0) {
      return path.isEmpty() || path.equals(".")
          ? List.of(root)
          : root.get(path).filter(value -> !value.isNull()).stream().toList();
    }
    String rest = path.substring(list + 2).replaceFirst("^\\.", "");
    return OperatorNodePools.in(root, path.substring(0, list)).stream()
        .flatMap(item -> select(item, rest).stream())
        .toList();
  }

  /** The values at a path in the first layer that has any. */
  List<ConfigNode> all(String path) {
    return layers.stream()
        .map(layer -> select(layer, path))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  Optional<ConfigNode> first(List<String> paths) {
    return paths.stream().flatMap(path -> all(path).stream()).findFirst();
  }

  /**
   * The fact that a rule of the table gives; empty if no condition holds or a value is unreadable.
   *
   * @param size of the group
   */
  Optional<ObservedValue<?>> apply(ConfigNode.Entry rule, Optional<Integer> size) {
    Attribute<?> attribute = Attributes.named(rule.key()).orElseThrow();
    if (rule.value().isScalar()) {
      return fact(attribute, rule.value().written(), List.of(), size);
    }
    for (ConfigNode.Entry branch : rule.value().entries()) {
      List<String> conditions =
          branch.key().equals("else") ? List.of() : List.of(branch.key().split(" & ", -1));
      if (conditions.stream().anyMatch(this::isUnreadable)) {
        return Optional.empty();
      }
      if (conditions.stream().allMatch(this::holds)) {
        return fact(attribute, branch.value().written(), conditions, size);
      }
    }
    return Optional.empty();
  }

  private <T> Optional<ObservedValue<?>> fact(
      Attribute<T> attribute, String value, List<String> conditions, Optional<Integer> size) {
    String unit = attribute.type() == Duration.class ? "s" : "";
    Optional<String> text =
        value.startsWith("$")
            ? first(List.of(value.substring(1))).map(written -> written.written() + unit)
            : value.equals("all") ? size.map(String::valueOf) : Optional.of(value);
    Optional<String> path =
        conditions.stream()
            .filter(one -> !one.startsWith("!"))
            .map(OperatorPodGroup::path)
            .reduce((first, last) -> last);
    return text.flatMap(attribute::parse)
        .map(
            parsed ->
                path.<ObservedValue<?>>map(
                        key ->
                            ObservedValue.stated(attribute, parsed, all(key).get(0).place())
                                .withKey(key))
                    .orElseGet(() -> ObservedValue.byDefault(attribute, parsed, at)));
  }

  private static String path(String condition) {
    return condition.replaceFirst("^!", "").replaceFirst("=.*", "");
  }

  private boolean isUnreadable(String condition) {
    return all(path(condition)).stream()
        .anyMatch(
            value -> value.isUnresolved() || (value.isScalar() && value.written().contains("${")));
  }

  private boolean holds(String condition) {
    List<ConfigNode> values = all(path(condition));
    int equals = condition.indexOf('=');
    if (equals >= 0) {
      return values.stream()
          .anyMatch(value -> value.written().equals(condition.substring(equals + 1)));
    }
    return condition.startsWith("!")
        != values.stream()
            .anyMatch(value -> !value.isScalar() || !value.written().matches("false|0"));
  }
}
