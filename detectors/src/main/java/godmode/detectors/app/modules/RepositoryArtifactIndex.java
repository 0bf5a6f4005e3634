package godmode.detectors.app.modules;

import godmode.formats.build.BuildModule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks up the repository's artifacts by dependency coordinates. A library of another group may
 * have the same name as a module.
 */
final class RepositoryArtifactIndex<T> {
  private record Entry<T>(String group, T value) {}

  private final Map<String, List<Entry<T>>> byName = new HashMap<>();

  void add(BuildModule build, T value) {
    byName
        .computeIfAbsent(build.name(), unused -> new ArrayList<>())
        .add(new Entry<>(build.group(), value));
  }

  /** The artifacts that match a dependency, in insertion order. */
  List<T> matching(String coordinate) {
    int colon = coordinate.lastIndexOf(':');
    String group = coordinate.substring(0, Math.max(0, colon));
    return byName.getOrDefault(coordinate.substring(colon + 1), List.of()).stream()
        .filter(entry -> mayBeSameGroup(entry.group(), group))
        .map(Entry::value)
        .toList();
  }

  /** Whether two groups may be equal; an unknown group matches any. */
  private static boolean mayBeSameGroup(String group, String otherGroup) {
    return group.equals(otherGroup) || isUnknown(group) || isUnknown(otherGroup);
  }

  private static boolean isUnknown(String group) {
    return group.isEmpty() || group.contains("${");
  }
}
