package godmode.templates.text;

import godmode.core.report.ReportRequest;
import godmode.core.requirement.Requirement;
import godmode.core.review.Finding;
import godmode.core.review.Review;
import godmode.core.review.SectionFindingFilter;
import godmode.templates.PlannedStoreSettings;
import godmode.templates.RequirementRow;
import java.util.List;

/** What the terminal shows after an interview: the requirements, other findings, the summary. */
final class InterviewResultText {
  private InterviewResultText() {}

  static void print(Review review, ReportRequest request, WrappingTextBuilder page) {
    List<RequirementRow> rows = RequirementRow.of(review);
    RequirementText.print(rows, page);
    if (!PlannedStoreSettings.of(review).isEmpty()) {
      RequirementText.failures(review, page);
    }
    List<Finding> findings =
        request
            .gate()
            .shown(
                request.isWhole()
                    ? review.findings()
                    : SectionFindingFilter.of(review, request.items()))
            .stream()
            .filter(finding -> !RequirementRow.repeats(rows, finding))
            .toList();
    if (!findings.isEmpty()) {
      WorstFindingsText.print(findings, page);
      page.blank();
    }
    page.append(SessionSummary.of(review, request)).blank();
    long broken =
        rows.stream()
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
                    + (exit.code() == 1 && broken > 0 ? unmet(broken) : exit.why())
                    + ".")
        .ifPresent(line -> page.paragraph(0, line).blank());
  }

  private static String unmet(long rows) {
    return rows == 1 ? "1 requirement is not met" : rows + " requirements are not met";
  }
}
