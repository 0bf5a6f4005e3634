package godmode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.judgment.report.ReviewSection;
import godmode.core.judgment.review.Review;
import godmode.engine.interview.Interview;
import godmode.engine.interview.RepliesToRecordValues;
import godmode.engine.interview.SessionFiles;
import godmode.engine.session.Session;
import godmode.interview.Question;
import godmode.interview.Reply;
import godmode.templates.document.Document;
import godmode.templates.document.DocumentRequest;
import godmode.templates.document.Documents;
import godmode.templates.page.Line;
import godmode.templates.page.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for the page of every repository, after a person has accepted all proposals. */
class PagePropertiesTest {
  private static final String FOLDER = "docs";
  private static final Pattern LINK = Pattern.compile("]\\(\\.\\./([^)#]*)");

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("max", 30));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void the_page_says_only_what_its_deployment_shows(long seed, @TempDir Path folder)
      throws IOException {
    Shop shop = RandomRepository.in(folder, seed);
    boolean isCompose = seed % 2 == 0;
    Session session = shop.session("system.environment", isCompose ? "default" : "production");
    Review before = session.review();

    new Interview(session, List.of(ReviewSection.CAP), 30)
        .run((question, progress) -> accepting(question));
    DocumentRequest request = new DocumentRequest(FOLDER, List.of(ReviewSection.CAP), Set.of());
    Review review = new SessionFiles(session, request, "team", Instant.EPOCH).write().review();
    String text = shop.text(Documents.path(review.system(), Document.Kind.CAP_ANALYSIS, FOLDER));
    Page page = Page.of(review, "../");

    assertThat(review.isDefective()).as("%s", review.notices()).isFalse();
    assertThat(review.design().functions()).as("recorded functions").isNotEmpty();
    assertThat(review.declared().all().keySet())
        .as("recorded promises")
        .anyMatch(
            it -> it.matches("functions\\..*\\.(on-failure|unreachable|may-lose|may-repeat)"));
    assertThat(identities(before)).as("findings").containsAll(identities(review));
    for (Line statement : page.lines()) {
      assertThat(statement.places()).as(statement.markdown()).isNotEmpty();
      assertThat(statement.places()).as(statement.markdown()).allMatch(it -> exists(folder, it));
    }
    String other = isCompose ? RandomRepository.MANIFESTS : RandomRepository.COMPOSE;
    assertThat(citedFiles(text, page)).as(text).isNotEmpty().noneMatch(it -> it.startsWith(other));
  }

  /** Like Enter, this leaves an optional field empty if nothing is proposed for it. */
  private static Reply accepting(Question question) {
    Map<String, Reply.FieldValue> values = RepliesToRecordValues.likely(question);
    question.fields().stream()
        .filter(field -> !field.isNeeded() && field.proposal().isEmpty())
        .forEach(field -> values.remove(field.path()));
    return new Reply.Answered(values);
  }

  private static List<String> identities(Review review) {
    return review.findings().stream().map(it -> it.rule() + " " + it.subject()).toList();
  }

  private static boolean exists(Path root, SourceLocation place) {
    Path file = root.resolve(place.file());
    try {
      return Files.isDirectory(file) || Files.readAllLines(file).size() >= place.line();
    } catch (IOException missing) {
      return false;
    }
  }

  private static List<String> citedFiles(String text, Page page) {
    return Stream.concat(
            LINK.matcher(text).results().map(it -> it.group(1)),
            page.lines().stream().flatMap(it -> it.places().stream()).map(SourceLocation::file))
        .toList();
  }
}
