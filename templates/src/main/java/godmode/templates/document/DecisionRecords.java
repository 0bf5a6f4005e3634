package godmode.templates.document;

import godmode.core.judgment.review.Review;
import godmode.templates.EscapingFormat;
import godmode.templates.FreemarkerTemplateLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One page for each decision, in the form of MADR: https://adr.github.io/madr. */
final class DecisionRecords {
  private static final FreemarkerTemplateLoader TEMPLATES =
      new FreemarkerTemplateLoader(Document.class, EscapingFormat.MARKDOWN);
  static final String FOLDER = "decisions/";

  private DecisionRecords() {}

  /**
   * The page of a decision, whether or not its file exists.
   *
   * @param path the path of the file, relative to the reviewed directory
   */
  record Page(String path, Decision decision) {
    /**
     * The page as a document.
     *
     * @param existing the text that is there now, whose kept regions are carried over
     */
    Document render(Optional<String> existing) {
      String renderedText = TEMPLATES.render("decision.ftl", decision);
      return new Document(
          path,
          existing.map(old -> UserEditedRegions.carry(old, renderedText)).orElse(renderedText));
    }
  }

  static List<Page> of(Review review, String documentsFolder) {
    String decisionsFolder = Documents.place(documentsFolder) + FOLDER;
    // The links of a page climb one level for each folder in its path.
    String pathToRoot = "../".repeat((int) decisionsFolder.chars().filter(c -> c == '/').count());
    List<Page> pages = new ArrayList<>();
    for (Decision decision : Decisions.of(review, pathToRoot)) {
      String name = Documents.fileName(review.system()) + "-" + decision.slug() + ".md";
      pages.add(new Page(decisionsFolder + name, decision));
    }
    return pages;
  }
}
