package godmode.templates.text;

import godmode.core.report.ReportRequest;
import godmode.core.report.ReviewSection;
import godmode.core.review.Finding;
import godmode.core.review.Review;
import godmode.core.review.SectionFindingFilter;
import godmode.templates.FactRow;
import godmode.templates.Recommendations;
import godmode.templates.RequirementRow;
import godmode.templates.SectionView;
import java.util.List;

/** Prints one section of a review: its facts with evidence, checklist items and open decisions. */
final class SectionText {
  private SectionText() {}

  static void print(
      SectionView view, Review review, ReportRequest request, WrappingTextBuilder page) {
    page.heading(view.part().flag() + ": " + view.part().title() + " of " + review.system());
    if (view.part() == ReviewSection.CAP) {
      cap(view, review, request, page);
      return;
    }
    if (view.facts().isEmpty()) {
      page.paragraph(2, "Neither the files nor the design record say anything about it.");
    }
    boolean several = review.designs().size() > 1;
    String subject = "";
    for (SectionView.Row row : view.facts()) {
      if (!row.fact().subject().equals(subject)) {
        subject = row.fact().subject();
        page.line("  " + subject);
      }
      fact(row, several, page);
    }
    page.blank();
    ChecklistText.print(view.checklist(), page);
    if (!view.findings().isEmpty()) {
      page.blank();
      FindingText.print(view.findings(), request, page);
    }
    AdviceText.print(Recommendations.of(review, List.of(view.part())), page);
    if (!view.open().isEmpty()) {
      page.blank();
      OpenDecisionsText.print(view.open(), request.legalValues(), page);
    }
  }

  /** Requirements and failures say more than the facts behind them. */
  private static void cap(
      SectionView view, Review review, ReportRequest request, WrappingTextBuilder page) {
    List<RequirementRow> rows = RequirementRow.of(review);
    RequirementText.print(rows, page.blank());
    RequirementText.failures(review, page);
    ChecklistText.print(view.checklist(), page);
    List<Finding> findings =
        SectionFindingFilter.of(review, view.part().items()).stream()
            .filter(it -> request.explained() || !RequirementRow.repeats(rows, it))
            .toList();
    if (!findings.isEmpty()) {
      FindingText.print(findings, request, page.blank());
    }
    if (!view.open().isEmpty()) {
      OpenDecisionsText.print(view.open(), request.legalValues(), page.blank());
    }
  }

  private static void fact(SectionView.Row row, boolean several, WrappingTextBuilder page) {
    FactRow fact = row.fact();
    String who = fact.label().isEmpty() ? "" : "(" + fact.label() + ")";
    String source = fact.at().map(at -> at + " " + who).orElse(who);
    String in = several ? "  in " + FindingText.words(row.environments()) : "";
    int gap = Math.max(0, 34 - WrappingTextBuilder.width(fact.text()));
    page.item("    ", 4, fact.text() + " ".repeat(gap) + "  " + source + in);
  }
}
