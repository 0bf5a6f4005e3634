package godmode.formats.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Splits a unit by namespace if several namespaces have a workload of the same name, so that their
 * facts are not mixed.
 */
final class NamespaceSplitter {
  private NamespaceSplitter() {}

  /** Splits each unit that has same-named workloads in several namespaces. */
  static List<KubernetesObjects> apart(List<KubernetesObjects> units) {
    List<KubernetesObjects> apart = new ArrayList<>();
    for (KubernetesObjects unit : units) {
      apart.addAll(hasNamesakes(unit) ? byNamespace(unit) : List.of(unit));
    }
    return apart;
  }

  private static boolean hasNamesakes(KubernetesObjects unit) {
    Map<String, Set<String>> namespaces = new TreeMap<>();
    return unit.objects().stream()
        .filter(object -> PodSpecs.isWorkload(object.kind()) && !object.namespace().isEmpty())
        .anyMatch(
            object -> {
              Set<String> of =
                  namespaces.computeIfAbsent(
                      object.kind() + "/" + object.name(), unused -> new TreeSet<>());
              of.add(object.namespace());
              return of.size() > 1;
            });
  }

  private static List<KubernetesObjects> byNamespace(KubernetesObjects unit) {
    Map<String, List<KubernetesObject>> objects = new TreeMap<>();
    for (KubernetesObject object : unit.objects()) {
      objects.computeIfAbsent(object.namespace(), unused -> new ArrayList<>()).add(object);
    }
    List<KubernetesObjects> units = new ArrayList<>();
    objects.forEach(
        (namespace, those) ->
            units.add(
                new KubernetesObjects(
                    namespace.isEmpty() ? unit.unit() : unit.unit() + " in " + namespace,
                    unit.environment(),
                    those,
                    units.isEmpty() ? unit.absent() : List.of(),
                    unit.offered())));
    return units;
  }
}
