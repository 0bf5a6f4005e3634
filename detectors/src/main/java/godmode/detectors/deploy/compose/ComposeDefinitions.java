package godmode.detectors.deploy.compose;

import godmode.core.facts.resource.FieldValue;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.formats.compose.ComposeProject;
import godmode.formats.compose.ComposeService;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects what makes {@code docker compose up} create the container of a service again. */
final class ComposeDefinitions {
  /** Compose leaves these out of its comparison, and the variables have two spellings. */
  private static final Set<String> NOT_COMPARED =
      Set.of("build", "pull_policy", "scale", "deploy", "depends_on", "profiles", "environment");

  /** Deeper than any key of a service. */
  private static final int MAX_DEPTH = 6;

  private ComposeDefinitions() {}

  static DeployedUnit.Definition of(
      ComposeService service, Map<String, String> variables, ComposeProject project) {
    List<ConfigNode.Entry> compared =
        service.tree().entries().stream()
            .filter(it -> !NOT_COMPARED.contains(it.key()) && !it.key().startsWith("x-"))
            .toList();
    return new DeployedUnit.Definition(
        project.name(), FieldValue.hidden(project.name() + variables + text(compared, MAX_DEPTH)));
  }

  private static String text(List<ConfigNode.Entry> entries, int depth) {
    return entries.stream()
        .map(it -> it.key() + ":" + text(it.value(), depth))
        .sorted()
        .toList()
        .toString();
  }

  private static String text(ConfigNode node, int depth) {
    if (depth > 0 && node.isMapping()) {
      return text(node.entries(), depth - 1);
    }
    return depth > 0 && node.isSequence()
        ? node.items().stream().map(it -> text(it, depth - 1)).toList().toString()
        : node.written();
  }
}
