package godmode.templates.page;

import godmode.core.failure.StoreAnalysis;
import godmode.core.review.Review;
import godmode.templates.diagram.FunctionDiagram;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the CAP analysis prints: one deployment, and what its users lose.
 *
 * @param subject which files it describes; none for a plan
 * @param isAnswered whether the design record holds any decision that it shows
 * @param diagram in Mermaid; empty if there is nothing to connect
 * @param otherRisks how many risks it leaves to the reports
 * @param needsSteps whether a fix needs steps on a running system
 */
public record Page(
    String system,
    List<Statement> subject,
    boolean isAnswered,
    List<Statement> summary,
    String diagram,
    PageTable outages,
    PageTable stores,
    PageTable tradeOffs,
    List<Statement> fixes,
    long otherRisks,
    boolean needsSteps,
    List<Statement> sound,
    PageTable decisions,
    List<Statement> questions,
    List<Statement> omissions) {
  /** The most words of a page, with its tables and its diagram. */
  public static final int WORDS_MAX = 600;

  /** The most that the headings and legends of the template add. */
  private static final int FIXED_WORDS = 115;

  /** A word has a letter or a digit, unlike the markup of a table or a diagram. */
  private static final Pattern WORD = Pattern.compile("\\S*[\\p{L}\\p{N}]\\S*");

  /** How much each section shows. */
  private record Detail(int fixes, int rows, int sound, int questions) {}

  private static final List<Detail> MOST_FIRST =
      List.of(
          new Detail(5, 14, 4, 3),
          new Detail(5, 10, 4, 3),
          new Detail(4, 10, 3, 3),
          new Detail(3, 10, 3, 3),
          new Detail(3, 8, 2, 2),
          new Detail(3, 6, 1, 1),
          new Detail(2, 5, 1, 1));

  /**
   * The most detailed page that fits, or else the shortest.
   *
   * @param up the way from the page to the reviewed directory
   */
  public static Page of(Review review, String up) {
    PageContext context = new PageContext(review, up);
    return MOST_FIRST.stream()
        .map(it -> of(context, it))
        .filter(it -> it.words() <= WORDS_MAX)
        .findFirst()
        .orElseGet(() -> of(context, MOST_FIRST.get(MOST_FIRST.size() - 1)));
  }

  private static Page of(PageContext context, Detail detail) {
    Summary summary = new Summary(context);
    OutageTable outages = new OutageTable(context);
    StoreTable stores = new StoreTable(context);
    FixList fixes = new FixList(context);
    DecidedTable decisions = new DecidedTable(context);
    OpenQuestions open = new OpenQuestions(context);
    Set<String> shown =
        Stream.concat(
                outages.groups().stream().limit(detail.rows()).flatMap(List::stream),
                stores.stores().stream().map(StoreAnalysis::component))
            .collect(Collectors.toSet());
    PageTable decided = decisions.table(detail.rows());
    return new Page(
        context.review().system(),
        summary.subject().stream().toList(),
        !decided.rows().isEmpty(),
        Stream.concat(summary.statements().stream(), decisions.verdict().stream()).toList(),
        FunctionDiagram.of(context.design()),
        outages.table(detail.rows()),
        stores.table(Integer.MAX_VALUE),
        new TradeOffTable(context).table(),
        fixes.statements(detail.fixes()),
        fixes.omitted(detail.fixes()),
        fixes.needsSteps(detail.fixes()),
        new SoundParts(context).statements().stream().limit(detail.sound()).toList(),
        decided,
        open.questions().stream().limit(detail.questions()).toList(),
        open.omissions(shown));
  }

  /** Everything that it says about the system. */
  public List<Statement> statements() {
    return Stream.concat(
            Stream.of(subject, summary, fixes, sound, questions, omissions).flatMap(List::stream),
            Stream.of(outages, stores, tradeOffs, decisions).flatMap(PageTable::statements))
        .toList();
  }

  private long words() {
    return FIXED_WORDS
        + words(diagram)
        + words(String.join(" ", outages.heads()))
        + statements().stream().mapToLong(it -> words(it.markdown())).sum();
  }

  /** How many words a text in Markdown has. */
  public static long words(String markdown) {
    return WORD.matcher(markdown).results().count();
  }
}
