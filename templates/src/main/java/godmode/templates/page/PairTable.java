package godmode.templates.page;

import godmode.core.analysis.function.Cell;
import godmode.core.analysis.pair.Pair;
import godmode.core.analysis.pair.PairAnswer;
import godmode.core.analysis.pair.Pairs;
import godmode.core.assembly.design.DeclaredPair;
import godmode.core.facts.fact.Conclusion;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.judgment.wording.PairWords;
import java.util.List;
import java.util.stream.Stream;

/**
 * The CAP and PACELC section: a row for each fact that is kept twice, and a question for each
 * guess.
 */
final class PairTable {
  private static final List<String> HEADS =
      List.of(
          "the two copies", "when cut off", "normally", "can they disagree for good?", "wanted?");

  private static final int GUESSES_NAMED = 3;

  private final PageContext context;
  private final Pairs pairs;

  PairTable(PageContext context) {
    this.context = context;
    this.pairs = Pairs.of(context.design());
  }

  Section section() {
    return Section.Kind.PAIRS.table(
        HEADS,
        pairs.candidates().isEmpty()
            ? Stream.of(nothing())
            : Stream.<Line>concat(
                Pairs.alike(pairs.established()).stream().map(this::row), questions()));
  }

  /** The pairs that can disagree for good and must not, which open the page. */
  Stream<Statement> lead() {
    return pairs.all().stream()
        .filter(Pair::isUnmet)
        .map(
            it ->
                sentence(it, it.canDisagree())
                    .bold(context.capitalized(PairWords.harm(it)))
                    .prose(PairWords.cause(it) + " (requirement not met).")
                    .states(id(it), it, it.canDisagree()));
  }

  private Statement nothing() {
    boolean isOfAgent =
        pairs.all().stream().anyMatch(it -> it.exists().author() == Cell.Author.AGENT);
    return context
        .sentence(context.files())
        .text(
            "Nothing is kept twice, as far as these files"
                + (pairs.all().isEmpty()
                    ? ""
                    : isOfAgent ? " and an agent's answers" : " and the design record")
                + " show.")
        .states(LineId.Kind.PAIR.of(), Quoted.FROM_FILES);
  }

  private Stream<Question> questions() {
    return Grouping.by(
            pairs.candidates().stream().filter(it -> !it.isEstablished()), it -> it.copies().kind())
        .map(
            it ->
                sentence(it.get(0), it.get(0).exists())
                    .prose(PairWords.question(it.stream().limit(GUESSES_NAMED).toList()))
                    .text(
                        it.size() > GUESSES_NAMED
                            ? " The interview asks about " + (it.size() - GUESSES_NAMED) + " more."
                            : "")
                    .asks(id(it.get(0))));
  }

  private Statement row(List<Pair> alike) {
    Pair pair = alike.get(0);
    Statement copies =
        sentence(pair, pair.exists())
            .text(
                pair.fact()
                    .map(
                        it ->
                            it
                                + (pair.isAgentText(DeclaredPair.Field.FACT)
                                        && pair.exists().author() != Cell.Author.AGENT
                                    ? " (says an agent): "
                                    : ": "))
                    .orElse(""))
            .prose(
                PairWords.copies(alike)
                    + (isAllOfAgent(pair)
                        ? " (an agent gave this row)"
                        : PairWords.caveat(pair.exists())))
            .states(id(pair), pair);
    return new Statement(
        id(pair),
        Stream.<Conclusion>concat(
                alike.stream(), pair.answers().stream().filter(Conclusion::isEstablished))
            .toList(),
        copies.places(),
        List.of(
            copies.cells().get(0),
            answer(pair, pair.cutOff(), PairWords.cutOff(pair)).cell(),
            answer(pair, pair.normally(), PairWords.normally(pair)).cell(),
            canDisagree(pair),
            wanted(pair)));
  }

  private Text canDisagree(Pair pair) {
    PairAnswer<Boolean> answer = pair.canDisagree();
    Sentence text = answer(pair, answer, PairWords.canDisagree(pair));
    boolean hasCitation =
        answer.isEstablished()
            && answer.author() != Cell.Author.PERSON
            && !answer.evidence().isEmpty();
    return (hasCitation ? text.cited() : text)
        .text(PairWords.note(pair).map(it -> (answer.isEstablished() ? "; " : " ") + it).orElse(""))
        .cell();
  }

  private Text wanted(Pair pair) {
    if (pair.isUnmet()) {
      return context.sentence(List.of()).bold("no").text(": they must agree in the end").cell();
    }
    return Text.of(
        pair.mayDisagree()
            .map(
                may ->
                    may
                        ? "they may disagree"
                        : (pair.canDisagree().says(false) ? "yes: " : "")
                            + "they must agree in the end")
            .orElse("not decided"));
  }

  private Sentence answer(Pair pair, PairAnswer<?> answer, String words) {
    return sentence(pair, answer)
        .prose(
            answer.isEstablished()
                ? words + (isAllOfAgent(pair) ? "" : PairWords.caveat(answer))
                : "?");
  }

  private Sentence sentence(Pair pair, PairAnswer<?> answer) {
    // The original may be a store that the files do not show.
    Pair.Copies copies = pair.copies();
    String defined = context.definition(copies.first()).isEmpty() ? copies.last() : copies.first();
    return context.sentence(answer.evidence(), defined).marking(context.components());
  }

  private static LineId id(Pair pair) {
    return LineId.Kind.PAIR.of(pair.name());
  }

  private static boolean isAllOfAgent(Pair pair) {
    return pair.exists().author() == Cell.Author.AGENT
        && pair.answers().stream()
            .filter(Conclusion::isEstablished)
            .allMatch(it -> it.author() == Cell.Author.AGENT && it.disagreesWith().isEmpty());
  }
}
