package godmode.cli;

import godmode.core.analysis.pair.Pair;
import godmode.core.analysis.pair.Pairs;
import godmode.core.assembly.design.DeclaredPair.Field;
import godmode.core.facts.fact.Conclusion;
import godmode.core.facts.vocabulary.EnumSpelling;
import godmode.core.judgment.wording.PairWords;
import godmode.engine.interview.PairEditor;
import godmode.interview.PairQuestions;
import godmode.interview.QuestionTopic;
import godmode.templates.text.KeyedLineText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Shows each fact that is kept twice, and asks whether its behavior is wanted. */
final class PairPrompts {
  private static final String FACT_QUESTION = "What is kept twice, such as 'an order'?";

  private final PairEditor editor;
  private final CorrectionDialog dialog;

  /** Where a reply leads. */
  private enum Move {
    STAY,
    NEXT,
    BACK,
    SPLIT,
    SKIP_ALL,
    FINISH
  }

  PairPrompts(PairEditor editor, CorrectionDialog dialog) {
    this.editor = editor;
    this.dialog = dialog;
  }

  /**
   * Asks about the undecided pairs and for further ones, and returns whether the interview goes on.
   */
  boolean askAll() {
    List<List<Pair>> groups = PairQuestions.undecided(editor.design());
    if (groups.size() > 1) {
      dialog.out().accept("\n");
      dialog.say(
          "Next are "
              + groups.size()
              + " optional questions about facts that are kept twice, the most harmful first. Ctrl-D skips the rest.");
    }
    return ask(groups, /* offersToAdd= */ true);
  }

  /**
   * Asks again about the row of the page that has the pair with this name. Any other line leads to
   * all open questions.
   */
  void ask(String name) {
    Pairs.alike(Pairs.of(editor.design()).established()).stream()
        .filter(alike -> alike.stream().anyMatch(it -> it.name().equals(name)))
        .findFirst()
        .ifPresentOrElse(it -> ask(List.of(it), /* offersToAdd= */ false), this::askAll);
  }

  private boolean ask(List<List<Pair>> groups, boolean offersToAdd) {
    List<List<Pair>> screens = new ArrayList<>(groups);
    int position = 0;
    while (position < screens.size() + (offersToAdd ? 1 : 0)) {
      Move move =
          position == screens.size()
              ? addTo(screens)
              : askAbout(
                  current(screens.get(position)),
                  "Pair " + (position + 1) + " of " + screens.size() + ". ");
      switch (move) {
        case STAY -> {}
        case NEXT -> position++;
        case BACK -> position = Math.max(0, position - 1);
        case SPLIT ->
            screens.addAll(position, screens.remove(position).stream().map(List::of).toList());
        case SKIP_ALL, FINISH -> {
          return move == Move.SKIP_ALL;
        }
      }
    }
    return true;
  }

  private List<Pair> current(List<Pair> pairs) {
    return pairs.stream()
        .map(it -> Pairs.of(editor.design()).between(it.copies().between()).orElse(it))
        .toList();
  }

  private Move addTo(List<List<Pair>> screens) {
    dialog.out().accept("\n");
    dialog.say(
        "Is "
            + (Pairs.of(editor.design()).candidates().isEmpty() ? "any" : "any other")
            + " fact kept twice? Type both places, as in 'db search', or press Enter.");
    return read(
        typed -> {
          if (typed.matches("(?i)no?")) {
            return Move.NEXT;
          }
          List<String> between = List.of(typed.split("\\s+and\\s+|[\\s,]+", -1));
          editor
              .add(between)
              .ifPresentOrElse(
                  dialog::say,
                  () ->
                      screens.add(
                          List.of(Pairs.of(editor.design()).between(between).orElseThrow())));
          return Move.STAY;
        });
  }

  private Move askAbout(List<Pair> alike, String progress) {
    Pair pair = alike.get(0);
    dialog.out().accept("\n");
    dialog.say(progress + PairQuestions.subject(alike));
    List<String> today = PairQuestions.today(pair);
    for (int i = 0; i < today.size(); i++) {
      item(Integer.toString(i + 1), today.get(i));
    }
    PairWords.note(pair)
        .filter(unused -> pair.isAgentText(Field.NOTE))
        .ifPresent(it -> item("t", "An agent's note: " + it));
    dialog.say("Is that what you want? Enter leaves it as it is.");
    boolean hasGuess = !pair.answers().stream().allMatch(Conclusion::isEstablished);
    String confirmation = hasGuess ? " (confirms the guesses)" : "";
    item(
        "y",
        (pair.canDisagree().value()
                ? "yes, they may disagree for good"
                : "yes, and they must always agree in the end")
            + confirmation);
    if (pair.canDisagree().value()) {
      item("n", "no, they must agree in the end" + confirmation);
    }
    if (hasGuess) {
      item("m", "they must agree in the end, but I cannot confirm the guesses");
    }
    item("x", "they hold no common fact");
    dialog.say(
        "1, 2 or 3 reverses that answer, f names the fact, t adds a note"
            + (alike.size() > 1 ? ", s asks about each pair separately." : "."));
    return read(typed -> reply(alike, typed));
  }

  private void item(String key, String text) {
    dialog.out().accept(KeyedLineText.of(key, text, dialog.request()));
  }

  private Move read(Function<String, Move> reply) {
    Prompt.Input input = dialog.prompt().line("  > ", "");
    if (input.command().isPresent()) {
      return obey(input.command().get());
    }
    if (input.text().isEmpty()) {
      return Move.NEXT;
    }
    dialog.echo(input.text());
    return reply.apply(input.text());
  }

  private Move obey(Prompt.Command command) {
    return switch (command) {
      case EXPLAIN ->
          say(
              QuestionTopic.PAIRS.explanation()
                  + " '<' goes back, and Ctrl-D skips the remaining pairs.");
      case BACK -> Move.BACK;
      case NOT_KNOWN -> Move.NEXT;
      case LEAVE -> Move.SKIP_ALL;
      case ENOUGH -> Move.FINISH;
    };
  }

  private Move reply(List<Pair> alike, String typed) {
    Pair pair = alike.get(0);
    boolean canDisagree = pair.canDisagree().value();
    return switch (typed.toLowerCase(Locale.ROOT)) {
      case "y", "yes" -> decided(alike, editor.confirm(alike, canDisagree));
      case "n", "no" ->
          canDisagree
              ? decided(alike, editor.confirm(alike, /* mayDisagree= */ false))
              : say("Reverse the answer that is wrong, or say in a note what you want instead.");
      case "m" -> decided(alike, editor.set(alike, Field.MAY_DISAGREE, "false"));
      case "x" -> then(editor.set(alike, Field.REJECTED, "true"), Move.NEXT);
      case "1" -> reverseCutOff(alike);
      case "2" ->
          then(
              editor.set(
                  alike,
                  Field.NORMALLY,
                  EnumSpelling.of(
                      pair.normally().value() == Pair.Normally.LAGS
                          ? Pair.Normally.WAITS
                          : Pair.Normally.LAGS)),
              Move.STAY);
      case "3" ->
          then(editor.set(alike, Field.CAN_DISAGREE, Boolean.toString(!canDisagree)), Move.STAY);
      case "f" -> askText(alike, Field.FACT, FACT_QUESTION);
      case "t" -> askText(alike, Field.NOTE, "What happens, in your own words?");
      case "s" -> Move.SPLIT;
      default -> say("'" + typed + "' is none of the keys, so nothing was changed.");
    };
  }

  /** A row of the grid is too much to change by one stray key, so that takes a second one. */
  private Move reverseCutOff(List<Pair> alike) {
    Pair.CutOff reversed =
        alike.get(0).cutOff().value() == Pair.CutOff.REFUSES
            ? Pair.CutOff.ACCEPTS
            : Pair.CutOff.REFUSES;
    boolean isMeant =
        !PairEditor.isOfGrid(alike.get(0))
            || line("This answer comes from the grid. Change it there, so that these functions "
                    + (reversed == Pair.CutOff.REFUSES ? "stop" : "go on")
                    + "? (y/N)")
                .filter(it -> it.matches("(?i)y|yes"))
                .isPresent();
    return isMeant ? then(editor.setCutOff(alike, reversed), Move.STAY) : Move.STAY;
  }

  /** Follows a decision with the words that only a person has. */
  private Move decided(List<Pair> alike, Optional<String> problem) {
    if (problem.isPresent()) {
      return say(problem.get());
    }
    Pair pair = current(alike).get(0);
    Move move =
        pair.fact().isEmpty() && pair.copies().kind() != Pair.Kind.REPLICAS
            ? offer(alike, Field.FACT, FACT_QUESTION)
            : Move.NEXT;
    return move == Move.NEXT && pair.isUnmet()
        ? offer(
            alike,
            Field.HARM,
            "What do users notice, such as 'Checkout can lose an order'? It opens the page.")
        : move;
  }

  private Move offer(List<Pair> alike, Field field, String question) {
    dialog.say(question + " Enter skips this.");
    Move move = read(typed -> then(editor.set(alike, field, typed), Move.NEXT));
    return move == Move.BACK ? Move.STAY : move;
  }

  private Move askText(List<Pair> alike, Field field, String question) {
    return then(
        line(question + " 'none' removes it.").flatMap(it -> editor.set(alike, field, it)),
        Move.STAY);
  }

  private Optional<String> line(String question) {
    try {
      return Optional.of(dialog.required(question));
    } catch (CorrectionDialog.Canceled e) {
      return Optional.empty();
    }
  }

  private Move then(Optional<String> problem, Move onSuccess) {
    return problem.map(this::say).orElse(onSuccess);
  }

  private Move say(String text) {
    dialog.say(text);
    return Move.STAY;
  }
}
