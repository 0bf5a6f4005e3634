package godmode.formats.kustomize;

import godmode.core.fact.SourceLocation;
import godmode.formats.yaml.ConfigNode;
import godmode.formats.yaml.ConfigTreeCopier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A field path as used by replacements and variables: {@code
 * spec.template.spec.containers.[name=web].env.0.value}. An escaped dot or a dot in brackets is not
 * a separator, and {@code *} selects every list item.
 */
final class FieldPath {
  private final List<String> segments = new ArrayList<>();

  FieldPath(String written) {
    StringBuilder segment = new StringBuilder();
    boolean inBrackets = false;
    for (int i = 0; i < written.length(); i++) {
      char c = written.charAt(i);
      if (c == '\\' && i + 1 < written.length() && written.charAt(i + 1) == '.') {
        segment.append('.');
        i++;
      } else if (c == '.' && !inBrackets) {
        segments.add(segment.toString());
        segment.setLength(0);
      } else if (c == '[' && !segment.isEmpty() && !inBrackets) {
        segments.add(segment.toString()); // containers[0]
        segment.setLength(0);
        segment.append(c);
        inBrackets = true;
      } else {
        inBrackets = c == '[' || (inBrackets && c != ']');
        segment.append(c);
      }
    }
    segments.add(segment.toString());
  }

  /** The first value there. */
  Optional<ConfigNode> find(ConfigNode root) {
    Optional<ConfigNode> here = Optional.of(root);
    for (String segment : segments) {
      here =
          here.flatMap(
              node ->
                  node.isSequence()
                      ? node.items().stream()
                          .filter(item -> isMeant(segment, item, node.items().indexOf(item)))
                          .findFirst()
                      : node.at(segment));
    }
    return here;
  }

  /**
   * Returns the tree with the value at this path changed.
   *
   * @param create the value to use if the last segment is missing; without it, nothing is added
   * @return empty if the path does not exist
   */
  Optional<ConfigNode> change(
      ConfigNode root, UnaryOperator<ConfigNode> change, Optional<SourceLocation> create) {
    return change(root, 0, change, create);
  }

  private Optional<ConfigNode> change(
      ConfigNode node,
      int depth,
      UnaryOperator<ConfigNode> change,
      Optional<SourceLocation> create) {
    if (depth == segments.size()) {
      return Optional.of(change.apply(node));
    }
    String segment = segments.get(depth);
    if (node.isSequence()) {
      List<ConfigNode> items = new ArrayList<>(node.items());
      boolean found = false;
      for (int i = 0; i < items.size(); i++) {
        if (isMeant(segment, items.get(i), i)) {
          Optional<ConfigNode> changed = change(items.get(i), depth + 1, change, create);
          found |= changed.isPresent();
          items.set(i, changed.orElse(items.get(i)));
        }
      }
      return found ? Optional.of(ConfigNode.sequence(node.place(), items)) : Optional.empty();
    }
    boolean last = depth == segments.size() - 1;
    Optional<ConfigNode> child =
        node.at(segment)
            .or(
                () ->
                    create
                        .filter(place -> node.isMapping())
                        .map(
                            place ->
                                last
                                    ? ConfigNode.scalar(place, "", true)
                                    : ConfigTreeCopier.empty(place)));
    return child
        .flatMap(value -> change(value, depth + 1, change, create))
        .map(value -> ConfigTreeCopier.with(node, segment, value));
  }

  private static boolean isMeant(String segment, ConfigNode item, int index) {
    if (segment.equals("*") || segment.equals(String.valueOf(index))) {
      return true;
    }
    if (!segment.startsWith("[") || !segment.endsWith("]")) {
      return false;
    }
    String inside = segment.substring(1, segment.length() - 1);
    int equals = inside.indexOf('=');
    if (equals < 0) {
      return inside.equals(String.valueOf(index));
    }
    String value = inside.substring(equals + 1);
    return equals == 0
        ? item.text().filter(value::equals).isPresent()
        : item.text(inside.substring(0, equals)).filter(value::equals).isPresent();
  }
}
