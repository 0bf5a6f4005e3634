package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;

/** Groups of nodes, as resources list them. */
final class OperatorNodePools {
  private OperatorNodePools() {}

  /** The items of a list; none where it is something else. */
  static List<ConfigNode> in(ConfigNode value, String path) {
    return value.get(path).map(ConfigNode::items).orElse(List.of());
  }

  /** A number of nodes. */
  static Optional<Integer> number(ConfigNode written) {
    return written.number().filter(n -> n >= 0 && n <= 10_000).map(Long::intValue);
  }

  /**
   * The sum of a field of several groups; empty where one of them has no plain number.
   *
   * @param standard the default for a group that omits the field; negative if it is required
   */
  static Optional<ObservedValue<Integer>> sum(
      Attribute<Integer> attribute, List<ConfigNode> groups, String field, int standard) {
    int sum = 0;
    Optional<SourceLocation> first = Optional.empty();
    for (ConfigNode group : groups) {
      Optional<ConfigNode> written = group.at(field);
      Optional<Integer> number =
          written.isEmpty() && standard > 0
              ? Optional.of(standard)
              : written.flatMap(OperatorNodePools::number);
      if (number.isEmpty()) {
        return Optional.empty();
      }
      sum += number.get();
      first = first.or(() -> written.map(ConfigNode::place)).or(() -> Optional.of(group.place()));
    }
    int total = sum;
    return first.map(at -> ObservedValue.stated(attribute, total, at));
  }

  /** What is said, if anything is. */
  static List<ObservedValue<?>> list(Optional<ObservedValue<Integer>> observed) {
    return observed.<List<ObservedValue<?>>>map(List::of).orElse(List.of());
  }
}
