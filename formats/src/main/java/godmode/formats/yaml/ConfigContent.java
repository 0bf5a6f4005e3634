package godmode.formats.yaml;

import java.util.List;

/** Compares configuration trees by their keys and values, wherever these are written. */
public record ConfigContent(ConfigNode node) {
  @Override
  public boolean equals(Object other) {
    return other instanceof ConfigContent content && isSame(node, content.node);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(31 * node.nodes() + node.characters());
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged file has the same tree
  private static boolean isSame(ConfigNode one, ConfigNode other) {
    return one == other
        || (one.kind() == other.kind()
            && one.quoted() == other.quoted()
            && one.written().equals(other.written())
            && one.tag().equals(other.tag())
            && one.reason().equals(other.reason())
            && hasSameItems(one.items(), other.items())
            && hasSameEntries(one.entries(), other.entries()));
  }

  private static boolean hasSameItems(List<ConfigNode> one, List<ConfigNode> other) {
    boolean same = one.size() == other.size();
    for (int i = 0; same && i < one.size(); i++) {
      same = isSame(one.get(i), other.get(i));
    }
    return same;
  }

  private static boolean hasSameEntries(List<ConfigNode.Entry> one, List<ConfigNode.Entry> other) {
    boolean same = one.size() == other.size();
    for (int i = 0; same && i < one.size(); i++) {
      same =
          one.get(i).key().equals(other.get(i).key())
              && isSame(one.get(i).value(), other.get(i).value());
    }
    return same;
  }
}
