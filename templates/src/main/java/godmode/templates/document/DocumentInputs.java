package godmode.templates.document;

import godmode.core.judgment.review.ChecklistItem;
import godmode.core.judgment.review.Finding;
import godmode.core.judgment.review.Review;
import godmode.templates.UntrustedTextEscaper;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The data from which documents are rendered.
 *
 * @param kind the document that is being rendered
 * @param up the relative path from the document to the reviewed directory, such as {@code ../../}
 * @param written the kinds of document that the folder will have
 * @param decisionPages the slugs of the decisions that will have a page of their own
 */
record DocumentInputs(
    Review review,
    Document.Kind kind,
    String up,
    Set<Document.Kind> written,
    Set<String> decisionPages) {
  DeclaredValueRows declared() {
    return new DeclaredValueRows(review, up);
  }

  /** Whether a document will exist, so that this one can link to it and need not repeat it. */
  boolean has(Document.Kind other) {
    return written.contains(other);
  }

  Heading heading() {
    return new Heading(
        review.system(),
        Documents.fileName(review.system()),
        UntrustedTextEscaper.link(Documents.fileName(review.system())),
        review.designs().size() > 1);
  }

  /**
   * Returns the findings and open questions that belong to this kind of document. There are none if
   * the architecture document is written, because it lists them all.
   */
  Concerns concerns() {
    List<ChecklistItem> items = has(Document.Kind.ARCHITECTURE) ? List.of() : kind.items();
    RiskRows risks = new RiskRows(review, finding -> items.contains(finding.item()), up);
    return new Concerns(
        risks.risks(),
        risks.further(),
        risks.accepted(),
        new OpenQuestionRows(review, items).points());
  }

  /**
   * Returns the selected findings of one deployment, all its accepted findings, and all open
   * questions.
   */
  Concerns concerns(Review deployment, Predicate<Finding> isListed) {
    RiskRows risks = new RiskRows(deployment, isListed, up);
    return new Concerns(
        risks.risks(),
        risks.further(),
        new RiskRows(deployment, finding -> true, up).accepted(),
        new OpenQuestionRows(review, List.of(ChecklistItem.values())).points());
  }

  /**
   * The data for the heading of every document.
   *
   * @param file the prefix of the file names of the system's documents
   * @param link that prefix, escaped for a link
   * @param several whether there are several environments
   */
  public record Heading(String system, String file, String link, boolean several) {}

  /**
   * What threatens the system, and what is not decided.
   *
   * @param risks the listed findings, grouped by rule
   * @param further how many findings are not listed
   * @param accepted the findings that the project has decided to live with
   * @param open the questions that the design record does not answer yet
   */
  public record Concerns(
      List<RiskRows.Risk> risks,
      long further,
      List<RiskRows.Accepted> accepted,
      List<OpenQuestionRows.Point> open) {}
}
