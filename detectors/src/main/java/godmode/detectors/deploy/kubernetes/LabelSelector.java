package godmode.detectors.deploy.kubernetes;

import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A label selector of the Kubernetes API: {@code matchLabels} and {@code matchExpressions}, all of
 * which must hold. An empty selector picks everything, an absent one nothing.
 */
public final class LabelSelector {
  private LabelSelector() {}

  /** One expression; an entry of {@code matchLabels} is {@code In} with one value. */
  record Requirement(String key, String operator, List<String> values) {
    boolean holds(Map<String, String> labels) {
      String label = labels.get(key);
      return switch (operator) {
        case "In" -> label != null && values.contains(label);
        case "NotIn" -> label == null || !values.contains(label);
        case "Exists" -> label != null;
        case "DoesNotExist" -> label == null;
        default -> false;
      };
    }

    @Override
    public String toString() {
      return key + " " + operator + " " + String.join("|", values);
    }
  }

  /** Whether a selector matches pods with these labels. */
  public static boolean picks(ConfigNode selector, Map<String, String> labels) {
    return selector.isMapping()
        && requirements(selector).stream().allMatch(requirement -> requirement.holds(labels));
  }

  /** In an order that does not depend on how the selector is spelled. */
  static List<Requirement> requirements(ConfigNode selector) {
    List<Requirement> requirements = new ArrayList<>();
    selector
        .at("matchLabels")
        .map(KubernetesObject::texts)
        .ifPresent(
            labels ->
                labels.forEach(
                    (key, value) -> requirements.add(new Requirement(key, "In", List.of(value)))));
    // OperatorNodePools.in returns the items of the list at a path.
    for (ConfigNode expression : OperatorNodePools.in(selector, "matchExpressions")) {
      requirements.add(
          new Requirement(
              expression.text("key").orElse(""),
              expression.text("operator").orElse(""),
              OperatorNodePools.in(expression, "values").stream()
                  .flatMap(value -> value.text().stream())
                  .sorted()
                  .toList()));
    }
    requirements.sort(Comparator.comparing(Requirement::key));
    return requirements;
  }
}
