package godmode.templates.document;

import godmode.core.review.Fix;
import godmode.core.risk.Risk;
import java.util.List;

/**
 * A risk with its whole fix.
 *
 * @param message a sentence without its full stop
 * @param steps what a running system needs, in order
 * @param alternatives further sentences; may be empty
 */
public record RankedRisk(
    String message, List<EvidenceLink> at, String action, List<String> steps, String alternatives) {

  static RankedRisk of(Risk risk, String pathToRoot) {
    Fix fix = risk.fix();
    return new RankedRisk(
        risk.message(),
        EvidenceLink.of(risk.evidence(), pathToRoot),
        RiskRows.plain(fix.action()),
        fix.steps().stream().map(RiskRows::plain).toList(),
        RiskRows.plain(String.join(" ", fix.alternatives())));
  }
}
