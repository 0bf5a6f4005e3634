package godmode.templates.document;

import godmode.core.fact.SourceLocation;
import godmode.core.review.Fix;
import godmode.core.risk.Risk;
import godmode.templates.RequirementRow;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A row in the table of requirements.
 *
 * @param gap whether the requirement is not met
 * @param need what the design record requires
 * @param source how the requirement got into the design record, with a link to it
 * @param have what the system provides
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
   * Builds a row. If one of the document's {@code risks} has the same fix, the row refers to it
   * instead of repeating the fix.
   */
  static RequirementLine of(RequirementRow row, List<Risk> risks, String pathToRoot) {
    List<SourceLocation> promiseLocations = EvidenceLink.places(row.first().promise().origins());
    return new RequirementLine(
        row.first().status().word(),
        row.first().status().isGap(),
        row.need(),
        Table.Cell.linked(row.source().words(), EvidenceLink.first(promiseLocations, pathToRoot)),
        row.have(),
        EvidenceLink.of(row.evidence(), pathToRoot),
        IntStream.range(0, risks.size())
            .filter(i -> hasChange(risks.get(i), row))
            .mapToObj(i -> "See risk " + (i + 1) + ".")
            .findFirst()
            .orElse(row.change()));
  }

  private static boolean hasChange(Risk risk, RequirementRow row) {
    return risk.components().containsAll(row.subjects())
        && row.first().change().filter(change -> isSame(change, risk.fix())).isPresent();
  }

  private static boolean isSame(Fix first, Fix second) {
    return first.action().equals(second.action())
        || (!first.changes().isEmpty() && first.changes().equals(second.changes()));
  }
}
