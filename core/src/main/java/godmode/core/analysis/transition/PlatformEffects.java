package godmode.core.analysis.transition;

import godmode.core.assembly.evidence.Installation;
import godmode.core.facts.resource.EditKind;
import godmode.core.facts.resource.Field;
import godmode.core.facts.resource.PossibleEdit;
import godmode.core.facts.resource.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges an edit that is only proposed, by making it on a copy of the resources. */
final class PlatformEffects {
  private PlatformEffects() {}

  /**
   * Returns what the edit would do to the running system. That is unknown, and so empty, if no
   * resource offers this kind of edit or some effect cannot be judged.
   *
   * @param installations the deployed containers, workloads or cloud resources of the store
   */
  static Optional<List<Transition>> of(EditKind kind, List<Installation> installations) {
    List<Transition> transitions = new ArrayList<>();
    boolean isEditApplicable = false;
    for (Installation installation : installations) {
      Verdicts verdicts = new Verdicts(installation);
      FieldEffects effects = new FieldEffects(verdicts);
      for (PossibleEdit edit : installation.possibleEdits()) {
        for (Resource resource : installation.resources()) {
          if (edit.kind() == kind && resource.id().equals(edit.resource())) {
            isEditApplicable = true;
            effects.ofResource(resource, withField(edit.field(), resource), Dependencies.none());
          }
        }
      }
      if (!verdicts.unjudged().isEmpty()) {
        return Optional.empty();
      }
      transitions.addAll(verdicts.transitions());
    }
    return isEditApplicable ? Optional.of(transitions) : Optional.empty();
  }

  private static Resource withField(Field edited, Resource resource) {
    List<Field> fields = new ArrayList<>(resource.fields());
    fields.removeIf(field -> field.name().equals(edited.name()));
    fields.add(edited);
    return resource.with(fields);
  }
}
