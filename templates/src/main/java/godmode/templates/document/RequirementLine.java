package godmode.templates.document;

import godmode.core.fact.SourceLocation;
import godmode.templates.RequirementRow;
import java.util.List;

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
  static RequirementLine of(RequirementRow row, String up) {
    List<SourceLocation> promise = EvidenceLink.places(row.first().promise().origins());
    return new RequirementLine(
        row.first().status().word(),
        row.first().status().isGap(),
        row.need(),
        Table.Cell.linked(row.source().words(), EvidenceLink.first(promise, up)),
        row.have(),
        EvidenceLink.of(row.evidence(), up),
        row.change());
  }
}
