package godmode.detectors.deploy.cloud;

import godmode.core.facts.resource.Field;
import godmode.core.facts.resource.Formula;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows the references of the fields of data holders, and collects the fields of what they reach.
 */
final class ReferencedResources {
  private final ResourceGraph graph;
  private final Map<String, List<Field>> fieldsByAddress = new HashMap<>();

  /** The addresses that {@code replace_triggered_by} names. */
  private final Set<String> watched = new HashSet<>();

  ReferencedResources(ResourceGraph graph) {
    this.graph = graph;
  }

  void follow(List<Field> fields) {
    Deque<Formula> pending = new ArrayDeque<>(formulas(fields));
    while (!pending.isEmpty()) {
      Formula formula = pending.remove();
      pending.addAll(formula.parts());
      if (formula.kind() == Formula.Kind.REFERENCE || formula.kind() == Formula.Kind.TRIGGER) {
        graph.at(formula.name()).ifPresent(it -> pending.addAll(formulas(reach(it, formula))));
      }
    }
  }

  /** Returns the fields that this reference is the first to need. */
  private List<Field> reach(ManagedResource target, Formula reference) {
    DataHolderFields description =
        new DataHolderFields(DataHolder.describing(target, graph.budget), graph);
    List<Field> added = new ArrayList<>();
    if (!fieldsByAddress.containsKey(reference.name())) {
      added.addAll(description.asDependency());
    }
    if (reference.kind() == Formula.Kind.TRIGGER && watched.add(reference.name())) {
      added.addAll(description.watched());
    }
    fieldsByAddress.computeIfAbsent(reference.name(), unused -> new ArrayList<>()).addAll(added);
    return added;
  }

  private static List<Formula> formulas(List<Field> fields) {
    return fields.stream().flatMap(it -> it.value().formula().stream()).toList();
  }

  /** None if no reference reaches the resource. */
  List<Field> fieldsOf(String address) {
    return fieldsByAddress.getOrDefault(address, List.of());
  }
}
