package godmode.interview;

import godmode.core.design.DeclaredFunction;
import godmode.core.design.DesignRecordKey;
import godmode.core.design.FunctionPromise;
import godmode.core.design.FunctionPromise.OnFailure;
import godmode.core.design.FunctionPromise.WhenUnreachable;
import godmode.core.fact.FactOrigin;
import godmode.core.fact.InferenceLevel;
import godmode.core.function.FunctionBehavior;
import godmode.core.function.UserFunction;
import godmode.core.review.SupportingFact;
import godmode.core.vocabulary.SharedPhrases;
import godmode.interview.AnswerConsequences.Option;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One question for each function: this is what a failure does to it today; is that what you want?
 * Functions that behave alike share a question.
 */
final class FunctionQuestions {
  private final QuestionContext context;
  private final List<FunctionBehavior> alike;
  private final List<String> names;
  private final FunctionPromise today;

  private FunctionQuestions(QuestionContext context, List<FunctionBehavior> alike) {
    this.context = context;
    this.alike = alike;
    this.names = alike.stream().map(FunctionBehavior::name).toList();
    this.today = alike.get(0).asPromise();
  }

  private record Likeness(FunctionPromise promise, List<String> sentences) {
    static Likeness of(FunctionBehavior behavior) {
      return new Likeness(
          behavior.asPromise(),
          BehaviorSentences.of(behavior).stream().map(BehaviorSentences.Sentence::text).toList());
    }
  }

  /** Those about functions of which nothing is decided: first those that can lose work. */
  static List<Question> open(QuestionContext context) {
    return context.behaviors().stream()
        .filter(it -> it.function().promise().equals(FunctionPromise.NONE))
        .sorted(Comparator.comparing(it -> !it.canLose().orElse(false)))
        .collect(Collectors.groupingBy(Likeness::of, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(alike -> new FunctionQuestions(context, alike).question())
        .toList();
  }

  private Question question() {
    return context
        .question(
            "function " + names.get(0),
            QuestionTopic.FUNCTIONS,
            "Is that what you want for " + subject() + "?",
            List.of(),
            alike.stream().flatMap(it -> start(it.function()).stream()).toList(),
            fields())
        .with(
            new AnswerConsequences(
                BehaviorSentences.of(alike.get(0)).stream()
                    .map(BehaviorSentences.Sentence::cited)
                    .toList(),
                options(),
                0));
  }

  private String subject() {
    return SharedPhrases.some(names.stream().map(it -> "'" + it + "'").toList(), 3);
  }

  private Optional<SupportingFact> start(UserFunction function) {
    List<String> covers = function.covers();
    String text =
        function.name()
            + (covers.equals(List.of(function.name())) ? "" : ": " + SharedPhrases.some(covers, 1));
    return function.starts().stream()
        .flatMap(it -> it.evidence().stream())
        .findFirst()
        .<FactOrigin>map(at -> new FactOrigin.Detected(at, "functions", InferenceLevel.STATED))
        .or(
            () ->
                context
                    .component(function.starts().get(0).handler(), "")
                    .map(SupportingFact::origin))
        .map(origin -> new SupportingFact(text, origin));
  }

  /** Each option differs from today's behavior only in what its label names. */
  private List<Option> options() {
    Optional<Boolean> never = Optional.of(false);
    // Work that runs at most once today is kept by sending it again.
    boolean needsRepeats = today.mayRepeat().equals(never) && !today.mayLose().equals(never);
    Optional<Boolean> repeats = needsRepeats ? Optional.of(true) : today.mayRepeat();
    String price = needsRepeats ? ", but may run twice" : "";
    return List.of(
        new Option(
            AnswerConsequences.KEEP, "keep it as it is", terms(today), today.values(names.get(0))),
        option(
            "durable",
            "must lose nothing" + price,
            new FunctionPromise(today.onFailure(), today.unreachable(), never, repeats)),
        option(
            "once",
            "must lose nothing, and nothing may run twice",
            new FunctionPromise(today.onFailure(), today.unreachable(), never, never)),
        option(
            "available",
            "must keep working when one instance fails",
            new FunctionPromise(
                Optional.of(OnFailure.KEEPS_WORKING),
                today.unreachable(),
                today.mayLose(),
                today.mayRepeat())),
        option(
            "catch-up",
            "must accept work while cut off, and lose none" + price,
            new FunctionPromise(
                today.onFailure(), Optional.of(WhenUnreachable.CONTINUE), never, repeats)));
  }

  private Option option(String name, String label, FunctionPromise promise) {
    String terms = promise.equals(today) ? "the same as keep: it does that today" : terms(promise);
    return new Option(name, label, terms, promise.values(names.get(0)));
  }

  private static String terms(FunctionPromise promise) {
    String terms =
        Stream.of(
                promise
                    .onFailure()
                    .map(
                        it ->
                            switch (it) {
                              case KEEPS_WORKING -> "keeps working";
                              case MAY_BE_LATE -> "may be late";
                              case MAY_STOP -> "may stop";
                            }),
                promise
                    .unreachable()
                    .map(it -> it == WhenUnreachable.REFUSE ? "refuses (CP)" : "continues (AP)"),
                promise.mayLose().map(may -> may ? "may lose work" : "loses nothing"),
                promise.mayRepeat().map(may -> may ? "may run twice" : "runs once"))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", "));
    return terms.isEmpty() ? "records nothing, because its behavior is unknown" : terms;
  }

  /** The same decisions one by one, for answers files and for people who want other values. */
  private List<QuestionField> fields() {
    Map<String, String> kept = today.values(names.get(0));
    return Stream.of(
            field(
                    FunctionPromise.ON_FAILURE,
                    "on a failure",
                    "What may the failure of one instance do to %s?")
                .of(AnswerChoices.ON_FAILURE),
            field(
                    FunctionPromise.UNREACHABLE,
                    "if cut off",
                    "What must %s do if something that it needs is unreachable?")
                .of(AnswerChoices.UNREACHABLE),
            field(
                    FunctionPromise.MAY_LOSE,
                    "may lose work",
                    "May %s lose work that it has accepted?")
                .of(AnswerChoices.MAY_LOSE),
            field(FunctionPromise.MAY_REPEAT, "may run twice", "May the work of %s be done twice?")
                .of(AnswerChoices.MAY_REPEAT),
            field(DeclaredFunction.BECAUSE, "reason", "Why do you require this of %s?"))
        .map(
            draft ->
                draft
                    .propose(
                        Optional.ofNullable(kept.get(draft.path()))
                            .map(it -> new Question.Proposal(it, "it behaves like that today")))
                    .make())
        .toList();
  }

  private QuestionContext.Draft field(String pattern, String label, String sentence) {
    return context
        .field(
            names.stream().map(it -> DesignRecordKey.of(pattern, it)).toList(),
            names.get(0) + (names.size() > 1 ? " +" + (names.size() - 1) : "") + ": " + label,
            sentence.replace("%s", subject()))
        .role(QuestionField.Role.OPTIONAL);
  }
}
