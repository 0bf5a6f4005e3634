package godmode.detectors.deploy.cloud;

import godmode.formats.hcl.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Which resources pass traffic on to which others, in one direction. */
final class TrafficLinks {
  private final Map<ManagedResource, Set<ManagedResource>> receiversBySender = new HashMap<>();
  private final ResourceGraph graph;

  /**
   * Reads the links from a catalog attribute that holds objects with {@code from} and {@code to}.
   */
  TrafficLinks(Collection<WiredResource> resources, String attribute, ResourceGraph graph) {
    this.graph = graph;
    for (WiredResource resource : resources) {
      for (Value link : resource.value(attribute).items()) {
        add(resource.ends(link, "from"), resource.ends(link, "to"));
      }
    }
  }

  void add(List<ManagedResource> senders, List<ManagedResource> receivers) {
    senders.forEach(
        it ->
            receiversBySender
                .computeIfAbsent(it, unused -> new LinkedHashSet<>())
                .addAll(receivers));
  }

  /**
   * Follows the links from some resources, and returns the first resource on each way that
   * satisfies {@code isEnd}.
   */
  List<ManagedResource> follow(List<ManagedResource> starts, Predicate<ManagedResource> isEnd) {
    List<ManagedResource> ends = new ArrayList<>();
    Set<ManagedResource> visited = new HashSet<>();
    Deque<ManagedResource> queue = new ArrayDeque<>(starts);
    while (!queue.isEmpty()) {
      graph.budget.spend(1);
      ManagedResource resource = queue.remove();
      if (visited.add(resource)) {
        if (isEnd.test(resource)) {
          ends.add(resource);
        } else {
          queue.addAll(receiversBySender.getOrDefault(resource, Set.of()));
        }
      }
    }
    return ends;
  }
}
