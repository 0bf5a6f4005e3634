package godmode.templates.failures;

import godmode.core.analysis.failure.Fault;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.risk.SystemAnalysis;
import java.util.List;

/**
 * The deployment whose risks and impact a report for people shows.
 *
 * @param isOnly whether the review has no other deployment
 */
public record ShownSystem(SystemAnalysis analysis, boolean isOnly) {
  /** Analyzes the main deployment. */
  public static ShownSystem of(Review review) {
    return new ShownSystem(
        SystemAnalysis.of(review.mainDesign(), review), review.designs().size() == 1);
  }

  /** Analyzes the deployment of the interview, which needs applications to ask about. */
  public static ShownSystem ofInterview(Review review) {
    return new ShownSystem(
        SystemAnalysis.of(review.shownDesign(), review), review.designs().size() == 1);
  }

  /** Its message paths, the most important first. */
  public List<DeliveryRow> deliveries() {
    return DeliveryRow.of(analysis.deliveries());
  }

  /** A title, with the name of the deployment if there are several. */
  public String titled(String title) {
    return isOnly ? title : title + " in " + analysis.environment();
  }

  /**
   * What the outage of each component does to users, the most harmful first. A row that only says
   * that a service does no work while it is down is left out, unless the report is complete.
   */
  public List<ImpactRow> components(boolean complete) {
    return ImpactRow.ofComponents(analysis.impact(), FunctionNames.of(analysis), complete).stream()
        .filter(row -> complete || !row.isEvident())
        .toList();
  }

  /** What each fault does to users. The loss of one member is left out unless it is complete. */
  public List<ImpactRow> faults(boolean complete) {
    int functionCount = analysis.functions().size();
    List<Fault> faults =
        analysis.faults().stream()
            // Without any function, a fault has no effect on users to show.
            .filter(fault -> functionCount > 0 && (complete || fault != Fault.MEMBER))
            .toList();
    return ImpactRow.ofFaults(faults, analysis.impact(), FunctionNames.of(analysis), complete);
  }
}
