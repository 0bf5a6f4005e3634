package godmode.templates.text;

import com.google.auto.service.AutoService;
import godmode.core.report.ReportRequest;
import godmode.core.report.ReportWriter;
import godmode.core.report.ReviewSection;
import godmode.core.review.Review;
import godmode.core.review.RunNotice;
import godmode.core.review.Verdict;
import godmode.templates.Recommendations;
import godmode.templates.RequirementRow;
import godmode.templates.SectionView;
import godmode.templates.failures.ChangeRow;
import godmode.templates.failures.ReportedRisks;
import godmode.templates.failures.ShownSystem;
import godmode.templates.failures.SummaryLines;
import godmode.templates.failures.UnreadSummary;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Prints a review for people at a terminal. */
@AutoService(ReportWriter.class)
public final class TextReport implements ReportWriter {
  @Override
  public String format() {
    return "text";
  }

  @Override
  public void write(Review all, ReportRequest request, Appendable out) throws IOException {
    WrappingTextBuilder page = WrappingTextBuilder.of(request);
    ChangesText.print(all, request, page);
    // Known and hidden findings are only counted; those about changes were just printed.
    Review review =
        all.withOnlyFindings(ChangeRow.otherFindings(request.gate().newFindings(all.findings())));
    if (!request.shown().isEmpty() && !request.explained()) {
      afterInterview(all, request, page);
      out.append(page.toString());
      return;
    }
    Optional<ShownSystem> system =
        request.asksFor(ReviewSection.FAILURES)
            ? Optional.of(ShownSystem.of(all))
            : Optional.empty();
    boolean validated = request.asksFor(ReviewSection.VALIDATE);
    ReportedRisks risks =
        validated || system.isPresent()
            ? ReportedRisks.of(all, request, () -> system.orElseGet(() -> ShownSystem.of(all)))
            : ReportedRisks.NONE;
    if (request.isWhole()) {
      whole(review, request, page);
    }
    String gap = "";
    for (ReviewSection part : request.parts()) {
      page.append(gap);
      switch (part) {
        case TOPOLOGY -> TopologyText.print(review, request, page);
        case FAILURES -> failures(review, system.orElseThrow(), risks, request, page);
        case VALIDATE ->
            validated(review, system.isPresent() ? ReportedRisks.NONE : risks, request, page);
        case CAP, CONSENSUS, LOCK, SHARD, CONSISTENCY, LEADER, PARTITION ->
            SectionText.print(SectionView.of(part, review), review, request, page);
      }
      gap = "\n";
    }
    if (!request.isWhole() && !request.artifacts().isEmpty()) {
      page.blank().append(SessionSummary.of(review, request)).blank();
    }
    if (!request.artifacts().isEmpty()) {
      RemainingText.print(all, request, page);
    }
    hidden(all, request, page);
    if (validated || request.isWhole()) {
      FixText.count(review, request, page);
    }
    if (request.isWhole() || (validated && request.explained())) {
      VerdictLine.afterSummary(all, risks, request, page);
    } else if (validated) {
      VerdictLine.print(all, risks, request, page);
    } else if (request.isFailuresOnly()) {
      VerdictLine.afterFailures(all, request, page);
    } else if (!request.isTopologyOnly()) {
      request
          .exit()
          .ifPresent(
              exit -> page.paragraph(0, "Exit code " + exit.code() + ": " + exit.why() + "."));
    }
    out.append(page.toString());
  }

  /** After an interview: one screen with the result. */
  private static void afterInterview(
      Review review, ReportRequest request, WrappingTextBuilder page) {
    if (request.asksFor(ReviewSection.TOPOLOGY)) {
      TopologyText.print(review, request, page);
      page.blank();
    }
    InterviewResultText.print(review, request, page);
  }

  private static void hidden(Review review, ReportRequest request, WrappingTextBuilder page) {
    if (!request.isTopologyOnly()) {
      SummaryLines.hidden(review, request)
          .ifPresent(it -> page.paragraph(page.ink()::faint, 0, it));
    }
  }

  private static void failures(
      Review review,
      ShownSystem system,
      ReportedRisks risks,
      ReportRequest request,
      WrappingTextBuilder page) {
    FailuresText.print(review, system, risks, request, page);
    List<String> unread = request.isFailuresOnly() ? UnreadSummary.lines(review) : List.of();
    if (!unread.isEmpty()) {
      page.paragraph(0, "Stores may be missing, because some input could not be read:");
      unread.forEach(line -> page.item("", 4, line));
    }
  }

  private static void whole(Review review, ReportRequest request, WrappingTextBuilder page) {
    RequirementText.print(RequirementRow.of(review), page);
    TopologyText.print(review, request, page);
    page.blank();
    judged(review, request, page);
    if (!request.explained() && !review.open().isEmpty()) {
      page.blank();
      OpenDecisionsText.brief(review.open(), request.legalValues(), page);
    }
    AdviceText.print(Recommendations.of(review, List.of()), page);
    page.blank().append(SessionSummary.of(review, request)).blank();
  }

  private static void validated(
      Review review, ReportedRisks risks, ReportRequest request, WrappingTextBuilder page) {
    ReadFilesText.brief(review, request, page);
    if (request.explained()) {
      page.blank();
      judged(review, request, page);
      if (!risks.rows().isEmpty()) {
        RisksText.print(risks, true, page.separated());
      }
      page.separated().append(SessionSummary.of(review, request)).blank();
      return;
    }
    judged(review, request, page);
    if (!risks.shown(false).isEmpty()) {
      RisksText.print(risks, false, page.separated());
      page.blank();
    }
    if (review.verdict() == Verdict.INCOMPLETE) {
      UncheckedText.brief(review.unchecked(), page);
    }
  }

  /** Findings; with their reasons also the checklist, open decisions, and what was undecided. */
  private static void judged(Review review, ReportRequest request, WrappingTextBuilder page) {
    FindingText.print(review.findings(), request, page);
    if (request.explained()) {
      page.append(review.findings().isEmpty() ? "" : "\n");
      page.heading("Checklist");
      ChecklistText.print(review.checklist(), page);
      if (!review.open().isEmpty()) {
        page.blank();
        OpenDecisionsText.brief(review.open(), request.legalValues(), page);
      }
      UndecidedText.print(review.undecided(), page);
      if (!request.isWhole() && !review.unchecked().isEmpty()) {
        page.blank();
        UncheckedText.print(review.unchecked(), page);
      }
      review.notices().forEach(notice -> notice(notice, page));
    }
  }

  private static void notice(RunNotice notice, WrappingTextBuilder page) {
    page.blank().item(notice.defect() ? "defect" : "note", 8, notice.text());
  }
}
