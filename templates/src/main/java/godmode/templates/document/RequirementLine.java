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
 * @param gap whether it is not met
 * @param source how the need got into the design record, linked to it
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
   * @param risks those that the document lists; a row refers to the one that has its change
   */
  static RequirementLine of(RequirementRow row, List<Risk> risks, String up) {
    List<SourceLocation> promise = EvidenceLink.places(row.first().promise().origins());
    return new RequirementLine(
        row.first().status().word(),
        row.first().status().isGap(),
        row.need(),
        Table.Cell.linked(row.source().words(), EvidenceLink.first(promise, up)),
        row.have(),
        EvidenceLink.of(row.evidence(), up),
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

  private static boolean isSame(Fix one, Fix other) {
    return one.action().equals(other.action())
        || (!one.changes().isEmpty() && one.changes().equals(other.changes()));
  }
}
