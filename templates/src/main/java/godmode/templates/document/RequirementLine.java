package godmode.templates.document;

import godmode.core.analysis.remedy.Fix;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.judgment.risk.Risk;
import godmode.templates.RequirementRow;
import java.util.List;
import java.util.Map;

/**
 * A row in the table of requirements.
 *
 * @param status the word that says whether the requirement is met
 * @param gap whether the requirement is not met
 * @param need what the design record requires
 * @param source how the requirement got into the design record, with a link to it
 * @param have what the system provides
 * @param at links to the lines that show what the system provides
 * @param change what would close the gap
 */
public record RequirementLine(
    String status,
    boolean gap,
    String need,
    Table.Cell source,
    String have,
    List<EvidenceLink> at,
    String change) {

  /**
   * Builds a row. If a risk has the same fix, the row refers to it instead of repeating the fix.
   *
   * @param references the sentence that leads to each risk
   */
  static RequirementLine of(RequirementRow row, Map<Risk, String> references, String pathToRoot) {
    List<SourceLocation> promiseLocations = EvidenceLink.places(row.first().promise().origins());
    return new RequirementLine(
        row.first().status().word(),
        row.first().status().isGap(),
        row.need(),
        Table.Cell.linked(row.source().words(), EvidenceLink.first(promiseLocations, pathToRoot)),
        row.have(),
        EvidenceLink.of(row.evidence(), pathToRoot),
        references.entrySet().stream()
            .filter(it -> hasChange(it.getKey(), row))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(row.change()));
  }

  /** Whether the fix of a risk also closes the gap of the row, for all components in the row. */
  private static boolean hasChange(Risk risk, RequirementRow row) {
    return risk.components().containsAll(row.subjects())
        && row.first().change().filter(change -> isSame(change, risk.fix())).isPresent();
  }

  /**
   * Whether two fixes have the same wording, or set the same values. A fix that is more than a
   * change of values lists no changes, so two empty lists prove nothing.
   */
  private static boolean isSame(Fix first, Fix second) {
    return first.action().equals(second.action())
        || (!first.changes().isEmpty() && first.changes().equals(second.changes()));
  }
}
