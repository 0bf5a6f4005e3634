package godmode.templates.text;

import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.review.Review;
import godmode.templates.RequirementRow;
import godmode.templates.failures.ReportedRisks;
import godmode.templates.failures.ShownSystem;
import java.util.List;

/**
 * What the terminal shows after an interview: requirements, risks, the summary, and what is left.
 */
final class InterviewResultText {
  private static final int REQUIREMENTS_SHOWN = 4;

  private InterviewResultText() {}

  static void print(Review review, ReportRequest request, WrappingTextBuilder text) {
    if (request.isCapOnly()) {
      // CapEnding follows, after the written files.
      text.blank().append(SessionSummary.of(review, request)).blank();
      return;
    }
    List<RequirementRow> rows = RequirementRow.of(review);
    RequirementText.brief(rows, REQUIREMENTS_SHOWN, text.blank());
    RisksText.brief(ReportedRisks.of(review, request, () -> ShownSystem.ofInterview(review)), text);
    text.append(SessionSummary.of(review, request)).blank();
    RemainingText.print(review, request, text);
    exitCode(rows, request, text);
  }

  /** Says why the run fails, if it does. */
  static void exitCode(List<RequirementRow> rows, ReportRequest request, WrappingTextBuilder text) {
    long brokenCount =
        rows.stream()
            .filter(RequirementRow::isStated)
            .filter(row -> row.first().status() == Requirement.Status.BROKEN)
            .mapToLong(row -> row.subjects().size())
            .sum();
    request
        .exit()
        .filter(exit -> exit.code() != 0)
        .map(
            exit ->
                "Exit code "
                    + exit.code()
                    + ": "
                    // Code 1 means that the design fails, and broken requirements explain that
                    // best.
                    + (exit.code() == 1 && brokenCount > 0 ? unmet(brokenCount) : exit.why())
                    + ".")
        .ifPresent(line -> text.paragraph(0, line).blank());
  }

  private static String unmet(long count) {
    return count == 1 ? "1 requirement is not met" : count + " requirements are not met";
  }
}
