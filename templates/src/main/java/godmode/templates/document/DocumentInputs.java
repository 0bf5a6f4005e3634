package godmode.templates.document;

import godmode.core.review.ChecklistItem;
import godmode.core.review.Finding;
import godmode.core.review.Review;
import godmode.templates.DataClass;
import godmode.templates.RequirementRow;
import godmode.templates.UntrustedTextEscaper;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The data from which documents are rendered.
 *
 * @param kind which document
 * @param up the way from the document to the reviewed directory
 * @param led whether an architecture document lists all risks and open points
 */
record DocumentInputs(Review review, Document.Kind kind, String up, boolean led) {
  DeclaredValueRows declared() {
    return new DeclaredValueRows(review, up);
  }

  Heading heading() {
    return new Heading(
        review.system(),
        Documents.fileName(review.system()),
        UntrustedTextEscaper.link(Documents.fileName(review.system())),
        review.designs().size() > 1);
  }

  /** Risks and open points, which stand in one document only. */
  Concerns concerns() {
    boolean here = kind == Document.Kind.ARCHITECTURE || !led;
    List<ChecklistItem> items =
        kind == Document.Kind.ARCHITECTURE ? List.of(ChecklistItem.values()) : kind.items();
    RiskRows risks = new RiskRows(review, here ? about(items) : finding -> false, up);
    return new Concerns(
        review.verdictWords(),
        review.passed(),
        review.applicable(),
        risks.risks(),
        risks.further(),
        risks.accepted(),
        new OpenQuestionRows(review, here ? items : List.of()).points());
  }

  /** The CAP analysis also lists what threatens the stores that it describes. */
  private Predicate<Finding> about(List<ChecklistItem> items) {
    Set<String> stores = new HashSet<>();
    if (kind == Document.Kind.CAP_ANALYSIS) {
      DataClass.of(review).forEach(data -> stores.addAll(data.stores()));
    }
    List<RequirementRow> rows =
        kind == Document.Kind.CAP_ANALYSIS || kind == Document.Kind.ARCHITECTURE
            ? RequirementRow.of(review)
            : List.of();
    return finding ->
        (items.contains(finding.item())
                || stores.contains(finding.component())
                || stores.contains(finding.subject()))
            && !RequirementRow.repeats(rows, finding);
  }

  /**
   * What every document begins with.
   *
   * @param file how the names of the files of the system begin
   * @param link the same inside a link
   * @param several whether there are several environments
   */
  public record Heading(String system, String file, String link, boolean several) {}

  /**
   * What threatens the system, and what is not decided.
   *
   * @param further how many findings are not listed
   */
  public record Concerns(
      String verdict,
      long passed,
      long applicable,
      List<RiskRows.Risk> risks,
      long further,
      List<RiskRows.Accepted> accepted,
      List<OpenQuestionRows.Point> open) {}
}
