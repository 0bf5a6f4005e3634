package godmode.templates.document;

import godmode.core.analysis.remedy.Fix;
import godmode.core.judgment.risk.Risk;
import java.util.List;

/**
 * A risk with its whole fix.
 *
 * @param fixOnPage its number among the fixes of the CAP analysis; 0 if it is not there
 * @param message a sentence without its full stop
 * @param at links to the lines that cause the risk
 * @param action the recommended change
 * @param steps how to apply the change to a running system, in order
 * @param alternatives sentences about other solutions; may be empty
 */
public record RankedRisk(
    int fixOnPage,
    String message,
    List<EvidenceLink> at,
    String action,
    List<String> steps,
    String alternatives) {

  static RankedRisk of(Risk risk, int fixOnPage, String pathToRoot) {
    Fix fix = risk.fix();
    return new RankedRisk(
        fixOnPage,
        risk.message(),
        EvidenceLink.of(risk.evidence(), pathToRoot),
        RiskRows.plain(fix.action()),
        fix.steps().stream().map(RiskRows::plain).toList(),
        RiskRows.plain(String.join(" ", fix.alternatives())));
  }
}
