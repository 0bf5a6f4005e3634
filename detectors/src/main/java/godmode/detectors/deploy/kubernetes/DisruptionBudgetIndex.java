package godmode.detectors.deploy.kubernetes;

import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the PodDisruptionBudgets of a workload without testing every budget against it. */
final class DisruptionBudgetIndex {
  private final List<KubernetesObject> budgets;

  /**
   * The indexes in {@link #budgets}, by a label (key and value) that the budget's selector
   * requires.
   */
  private final Map<Map.Entry<String, String>, List<Integer>> positionsByLabel = new HashMap<>();

  /** The indexes of the budgets without {@code matchLabels}, which may select any workload. */
  private final List<Integer> positionsWithoutLabels = new ArrayList<>();

  /** Each budget is filed under the one of its labels that has the fewest budgets so far. */
  DisruptionBudgetIndex(List<KubernetesObject> budgets) {
    this.budgets = budgets;
    for (int i = 0; i < budgets.size(); i++) {
      budgets.get(i).root().get("spec.selector.matchLabels").stream()
          .flatMap(labels -> KubernetesObject.texts(labels).entrySet().stream())
          .map(
              label ->
                  positionsByLabel.computeIfAbsent(
                      Map.entry(label.getKey(), label.getValue()), unused -> new ArrayList<>()))
          .min(Comparator.comparingInt(List::size))
          .orElse(positionsWithoutLabels)
          .add(i);
    }
  }

  /** Returns the budgets that select a workload, in the order of the files. */
  List<KubernetesObject> selecting(Workload workload) {
    return Stream.concat(
            positionsWithoutLabels.stream(),
            workload.labels().entrySet().stream()
                .flatMap(label -> positionsByLabel.getOrDefault(label, List.of()).stream()))
        .sorted()
        .map(budgets::get)
        .filter(budget -> selects(budget, workload))
        .toList();
  }

  static boolean selects(KubernetesObject budget, Workload workload) {
    Optional<ConfigNode> selector = budget.root().get("spec.selector");
    return DisruptionBudget.mayShareNamespace(budget, workload.object())
        && selector
            .filter(labelSelector -> LabelSelector.picks(labelSelector, workload.labels()))
            .isPresent();
  }
}
