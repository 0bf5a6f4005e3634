package godmode.rules.hazards;

import godmode.core.catalog.DeclarativeRule;
import godmode.core.catalog.Hazard;
import godmode.core.review.ChecklistItem;
import godmode.core.review.RuleMetadata;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.function.Function;

/** The metadata of a rule that is data. */
@SuppressWarnings({
  "ArrayRecordComponent",
  "BadAnnotationImplementation",
  "ImmutableAnnotationChecker"
}) // never compared, and read by nobody who would change it
record HazardMetadata(
    String title,
    ChecklistItem item,
    String since,
    String[] sources,
    boolean answers,
    String[] formerly,
    String[] checked)
    implements RuleMetadata {
  /** Hazards of one name count as checked only if all of them are. They answer no item. */
  static RuleMetadata of(List<Hazard> hazards) {
    Hazard first = hazards.get(0);
    return new HazardMetadata(
        first.title(),
        item(first.name(), first.item()),
        first.since(),
        all(hazards, hazard -> hazard.provenance().sources()),
        false,
        all(hazards, Hazard::formerly),
        hazards.stream().anyMatch(hazard -> hazard.checked().isEmpty())
            ? new String[0]
            : all(hazards, Hazard::checked));
  }

  static RuleMetadata of(DeclarativeRule rule) {
    return new HazardMetadata(
        rule.title(),
        item(rule.name(), rule.item()),
        rule.since(),
        rule.provenance().sources().toArray(String[]::new),
        rule.answers(),
        rule.formerly().toArray(String[]::new),
        rule.checked().toArray(String[]::new));
  }

  private static String[] all(List<Hazard> hazards, Function<Hazard, List<String>> texts) {
    return hazards.stream()
        .flatMap(hazard -> texts.apply(hazard).stream())
        .distinct()
        .toArray(String[]::new);
  }

  private static ChecklistItem item(String rule, String id) {
    return ChecklistItem.ofId(id)
        .orElseThrow(() -> new IllegalStateException(rule + ": no item '" + id + "'"));
  }

  @Override
  public Class<? extends Annotation> annotationType() {
    return RuleMetadata.class;
  }
}
