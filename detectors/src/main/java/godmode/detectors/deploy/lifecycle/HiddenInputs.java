package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.resource.Field;
import godmode.core.facts.resource.FieldRule;
import godmode.core.facts.resource.FieldRule.Behavior;
import godmode.core.facts.resource.FieldValue;
import godmode.core.facts.resource.Resource;
import godmode.formats.helm.ChartName;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.releases.AppTemplateChartExpander;
import godmode.formats.releases.ChartReference;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects what decides about an installation and is not in the repository. As long as it stays the
 * same, it is taken to have no say in the storage.
 */
final class HiddenInputs {
  private static final FieldRule RULE =
      FieldRule.of(
          Behavior.UNPREDICTABLE,
          "its storage may change, together with values or templates that the files do not show",
          List.of());

  /**
   * A text for each such input, such as an unresolved expression. Only whether they change matters.
   */
  private final Set<String> inputs = new TreeSet<>();

  /** What decides the names in a chart whose templates godmode models; empty for other objects. */
  private String modelledNaming = "";

  /**
   * Starts with the inputs that are hidden for all of these objects.
   *
   * @param applier what applies the objects; for Helm, its object has the name of the release
   */
  HiddenInputs(KubernetesObjects objects, Optional<Applier> applier) {
    String renderedAs = objects.release().map(ChartReference::release).orElse("");
    applier
        // The chart was rendered under another release name than the one that Helm will use.
        .filter(it -> it.tool() == Tool.HELM && !it.object().name().equals(renderedAs))
        // Rendered objects then have the wrong name. If nothing was rendered, ChartResources takes
        // the name from the applier, which is only a guess if the files name no release.
        .filter(it -> !objects.objects().isEmpty() || renderedAs.isEmpty())
        .ifPresent(it -> add("the name of the release"));
    for (ChartReference release : objects.release().stream().toList()) {
      release.values().stream().filter(ConfigNode::isUnresolved).forEach(this::text);
      // The objects of the generic chart app-template are derived without its templates, whose
      // names differ between major versions.
      Optional<ChartName> generic = release.chart().filter(AppTemplateChartExpander::matches);
      if (generic.filter(AppTemplateChartExpander::hasCheckedNames).isPresent()) {
        modelledNaming = AppTemplateChartExpander.naming(release);
      } else {
        // Keeps only the major version.
        generic.ifPresent(
            it -> add("app-template " + it.version().orElse("").replaceFirst("\\..*", "")));
      }
    }
  }

  void add(String input) {
    inputs.add(input);
  }

  /** A text that names something; noted if a part of it is unknown. */
  String name(String text) {
    if (CanonicalValues.isExpression(text)) {
      add(text);
    }
    return text;
  }

  String text(ConfigNode value) {
    if (value.isUnresolved()) {
      add(value.written() + " " + value.reason());
    }
    return value.isNull() ? "" : name(value.written());
  }

  /** The resource, with a field that changes when these inputs do. */
  Resource addTo(Resource resource) {
    List<Field> fields = new ArrayList<>(resource.fields());
    if (!inputs.isEmpty()) {
      fields.add(
          new Field("hidden inputs", FieldValue.unknown(inputs.toString()), RULE, resource.at()));
    }
    if (!modelledNaming.isEmpty()) {
      fields.add(new Field("modelled naming", FieldValue.of(modelledNaming), RULE, resource.at()));
    }
    return resource.with(fields);
  }
}
