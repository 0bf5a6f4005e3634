package godmode.engine.interview;

import godmode.core.judgment.report.ReviewSection;
import godmode.core.judgment.review.OpenDecision;
import godmode.engine.session.Session;
import godmode.interview.AnswerConsequences;
import godmode.interview.FunctionQuestions;
import godmode.interview.Question;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField;
import godmode.interview.QuestionTopic;
import godmode.interview.Questionnaire;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tracks the asked and the remaining questions of an interview. Important questions get a screen
 * each, and the rest share one screen of proposals. The number of screens is limited, and each
 * takes one <em>slot</em>. A <em>gate</em> question, such as CAP, must be answered before anything
 * is designed. A <em>path</em> is the key of an answer in the design record, and a
 * <em>function</em> is something that users do, such as placing an order.
 */
final class InterviewAgenda {

  /** The topics that are drafted from the other answers, and therefore come last. */
  static final List<QuestionTopic> LAST =
      List.of(QuestionTopic.PLAN, QuestionTopic.EXPERIMENTS, QuestionTopic.PROPOSALS);

  /** Decisions for which no proposal is safe enough to accept unread. */
  private static final Set<QuestionTopic> TOPICS_ASKED_ALONE =
      EnumSet.of(
          QuestionTopic.CONTEXT,
          QuestionTopic.CAP,
          QuestionTopic.STORES,
          QuestionTopic.SURVIVAL,
          QuestionTopic.FUNCTIONS,
          QuestionTopic.BACKUPS,
          QuestionTopic.UNKNOWN_EDGE,
          QuestionTopic.DURABILITY,
          QuestionTopic.CONSISTENCY,
          QuestionTopic.LOCKS,
          QuestionTopic.LEADERS,
          QuestionTopic.CONFLICTS);

  private final Session session;

  /** The sections of the review to ask about; empty for the whole design. */
  private final List<ReviewSection> sections;

  /**
   * Whether every question gets its own screen, without a limit. This mode lists all questions for
   * an answers template.
   */
  private final boolean asksEachSeparately;

  /** The questions that a person can go back to, the latest first. */
  private final Deque<Question> answeredQuestions = new ArrayDeque<>();

  private final Set<String> skippedIds = new LinkedHashSet<>();
  private final Set<QuestionTopic> skippedTopics = EnumSet.noneOf(QuestionTopic.class);

  /** The answers that must be given again. */
  private final Set<String> reopenedPaths = new LinkedHashSet<>();

  private final Set<String> askedIds = new LinkedHashSet<>();

  /** The functions that {@link #takeUnaskedFunctions} has already returned. */
  private final Set<String> unaskedFunctions = new LinkedHashSet<>();

  /** The answers that contradict each other, and so must not be proposed again. */
  private final Set<String> contradictingPaths = new LinkedHashSet<>();

  /** The question to show next, after the person went back or corrected what it shows. */
  private Optional<Question> questionToRepeat = Optional.empty();

  /**
   * @param sections what to ask about; empty for the whole design
   * @param asksEachSeparately whether every question is asked by itself
   */
  InterviewAgenda(Session session, List<ReviewSection> sections, boolean asksEachSeparately) {
    this.session = session;
    this.sections = List.copyOf(sections);
    this.asksEachSeparately = asksEachSeparately;
  }

  /** Returns the open decisions that the requested sections need, and always those of a gate. */
  List<OpenDecision> open() {
    return session.review().open().stream().filter(this::isNeeded).toList();
  }

  private boolean isNeeded(OpenDecision decision) {
    return decision.isGate()
        || sections.isEmpty()
        // Both list items of the review's checklist: those that a section covers, and those that
        // wait for the decision.
        || sections.stream()
            .anyMatch(section -> section.items().stream().anyMatch(decision.items()::contains));
  }

  /** Returns the unanswered fields that only recommendations need, and no open decision does. */
  List<QuestionField> unanswered() {
    Set<String> decisionPaths = open().stream().map(OpenDecision::path).collect(Collectors.toSet());
    List<QuestionField> fields = new ArrayList<>();
    for (Question question : questions()) {
      Map<String, String> declaredValues = new LinkedHashMap<>();
      for (QuestionField field : question.fields()) {
        session
            .answers()
            .declared()
            .text(field.path())
            .ifPresent(text -> declaredValues.put(field.path(), text));
        boolean isOnlyForRecommendations =
            field.isNeeded()
                && !LAST.contains(question.topic())
                // A field may be conditional on the answers to earlier fields of its question.
                && question.applies(field, declaredValues)
                && field.paths().stream().noneMatch(decisionPaths::contains);
        if (isOnlyForRecommendations) {
          fields.add(field);
        }
      }
    }
    return fields;
  }

  /** The questions that are still to be put, in their order. */
  List<Question> questions() {
    return Questionnaire.open(session.review(), reopenedPaths::contains).stream()
        .filter(question -> !skippedTopics.contains(question.topic()))
        .filter(this::isAsked)
        .filter(question -> !skippedIds.contains(question.id()) && !isDone(question))
        .toList();
  }

  /** Whether it was answered, and only fields that may stay empty remain. */
  private boolean isDone(Question question) {
    return answeredQuestions.stream().anyMatch(it -> it.id().equals(question.id()))
        && question.fields().stream()
            .allMatch(field -> field.mayStayEmpty() && !reopenedPaths.contains(field.path()));
  }

  /**
   * Whether a question belongs to the interview. If that is limited to some sections, it asks only
   * what their rules and recommendations need.
   */
  private boolean isAsked(Question question) {
    if (question.topic().isAboutMap()) {
      // A person answers these on the map, so only a template lists them.
      return asksEachSeparately;
    }
    if (sections.isEmpty() || question.gate()) {
      return true;
    }
    Set<String> neededPaths = open().stream().map(OpenDecision::path).collect(Collectors.toSet());
    boolean isNeededByRule =
        question.fields().stream().flatMap(f -> f.paths().stream()).anyMatch(neededPaths::contains);
    // PLAN belongs to most sections, so it is asked only if a rule waits for it.
    return isNeededByRule
        || (question.topic() != QuestionTopic.PLAN && question.topic().isFor(sections));
  }

  /** The question to put now, with what was answered to it before. */
  Optional<Question> next() {
    if (questionToRepeat.isPresent()) {
      return questionToRepeat.map(this::withEarlierAnswers);
    }
    List<Question> open = questions();
    int remainingSlots = Questionnaire.QUESTIONS_MAX - askedIds.size();
    List<Question> required = open.stream().filter(Question::gate).toList();
    // Once the interview is under way and the gate questions would fill all slots except that of
    // the proposals, only they are asked, so that other questions cannot crowd them out.
    List<Question> separateQuestions =
        !asksEachSeparately
                && !required.isEmpty()
                && required.size() >= remainingSlots - 1
                && !askedIds.isEmpty()
            ? required
            : open.stream().filter(question -> asksEachSeparately || isAlone(question)).toList();
    return separateQuestions.stream()
        // The last slot is reserved for the screen of proposals; a repeated question needs no slot.
        .filter(
            question ->
                asksEachSeparately || remainingSlots > 1 || askedIds.contains(question.id()))
        .findFirst()
        // HarmlessProposals removes the proposed values that would cause a finding if accepted.
        .map(
            question -> asksEachSeparately ? question : new HarmlessProposals(session).of(question))
        // If no separate question is left, the remaining ones share the screen of proposals.
        .or(
            () ->
                asksEachSeparately
                    ? Optional.empty()
                    : ProposedAnswersFile.of(session, this::questions, askedIds.isEmpty()))
        .filter(question -> !skippedIds.contains(question.id()))
        // Without a screen of proposals, a separate question may take the last slot.
        .or(
            () ->
                separateQuestions.stream()
                    .filter(unused -> remainingSlots > 0)
                    .findFirst()
                    .map(new HarmlessProposals(session)::of))
        // Once all slots are used, only earlier questions may be repeated.
        .filter(
            question ->
                asksEachSeparately || remainingSlots > 0 || askedIds.contains(question.id()))
        .map(this::withEarlierAnswers);
  }

  /**
   * Whether a question gets its own screen: it is important, it was reopened, or it has nothing to
   * propose.
   */
  private boolean isAlone(Question question) {
    return TOPICS_ASKED_ALONE.contains(question.topic())
        // Experiments matter if the partition section was requested, or if their drafts come with
        // warnings, which today() holds for this topic.
        || (question.topic() == QuestionTopic.EXPERIMENTS
            && (sections.contains(ReviewSection.PARTITION)
                || !question.consequences().today().isEmpty()))
        || question.fields().stream()
            .anyMatch(field -> field.paths().stream().anyMatch(reopenedPaths::contains))
        // safe() is the value that is assumed if the person does not know the answer.
        || question.fields().stream()
            .allMatch(field -> field.proposal().isEmpty() && field.safe().isEmpty());
  }

  /** The question with the answers that were given to it instead of the first proposals. */
  private Question withEarlierAnswers(Question question) {
    List<QuestionField> fields = new ArrayList<>();
    for (QuestionField field : question.fields()) {
      if (contradictingPaths.contains(field.path()) && !field.choices().isEmpty()) {
        // The choices are ordered from the strongest, which contradicts no other answer.
        String strongest = field.choices().get(0).value();
        fields.add(
            field.proposing(Optional.of(new Proposal(strongest, "it excludes no other answer"))));
        continue;
      }
      String earlierAnswer = session.answers().answered().getOrDefault(field.path(), "");
      fields.add(
          earlierAnswer.isEmpty()
              ? field
              : field.proposing(Optional.of(new Proposal(earlierAnswer, "your earlier answer"))));
    }
    AnswerConsequences consequences = question.consequences();
    // An option sets several fields at once. It was chosen before if all its values are recorded.
    int chosenOptionIndex =
        IntStream.range(0, consequences.options().size())
            .filter(
                i ->
                    !consequences.options().get(i).values().isEmpty()
                        && session
                            .answers()
                            .answered()
                            .entrySet()
                            .containsAll(consequences.options().get(i).values().entrySet()))
            .boxed()
            // A stricter option includes all values of the option that keeps today's behavior, so
            // the largest match is the chosen one.
            .max(Comparator.comparingInt(i -> consequences.options().get(i).values().size()))
            .orElse(consequences.proposed());
    // After a contradiction, the options are dropped, so that the fields are asked one by one.
    boolean isContradicted =
        fields.stream().anyMatch(field -> contradictingPaths.contains(field.path()));
    return question
        .with(fields)
        .with(
            new AnswerConsequences(
                consequences.today(),
                isContradicted ? List.of() : consequences.options(),
                chosenOptionIndex));
  }

  /** The functions for whose questions there is no room, each only once. */
  List<String> takeUnaskedFunctions() {
    return questions().stream()
        .filter(it -> !askedIds.contains(it.id()))
        .flatMap(it -> FunctionQuestions.functionOf(it).stream())
        .filter(unaskedFunctions::add)
        .toList();
  }

  /** How many questions are ahead, as far as can be told. */
  int ahead(Question current) {
    Set<String> ids = new LinkedHashSet<>();
    ids.add(current.id());

    boolean hasProposalsScreen = false;
    for (Question question : questions()) {
      if (asksEachSeparately || isAlone(question)) {
        ids.add(question.id());

      } else {
        hasProposalsScreen = true;
      }
    }
    return ids.size() + (hasProposalsScreen && current.topic() != QuestionTopic.PROPOSALS ? 1 : 0);
  }

  /** How many different questions were put. */
  int asked() {
    return askedIds.size();
  }

  /** Counts a question as put; gives its number. */
  int put(Question question) {
    askedIds.add(question.id());
    return List.copyOf(askedIds).indexOf(question.id()) + 1;
  }

  /** Does not put this question any more. */
  void leave(Question question) {
    skippedIds.add(question.id());
    questionToRepeat = Optional.empty();
  }

  /** Remembers that a question was answered, so that a person can return to it. */
  void answeredNow(Question question) {
    questionToRepeat = Optional.empty();
    answeredQuestions.removeIf(earlier -> earlier.id().equals(question.id()));
    answeredQuestions.push(question);
  }

  /** Whether there is no question to return to. */
  boolean isAtStart(Question current) {
    return answeredQuestions.stream().allMatch(earlier -> earlier.id().equals(current.id()));
  }

  /** Starts counting again, because a corrected map can bring other questions. */
  void restart() {
    askedIds.clear();
    unaskedFunctions.clear();
    skippedIds.clear();
    questionToRepeat = Optional.empty();
  }

  /** Puts the question about a function again, with the corrections of what it needs. */
  void repeat(Question current) {
    questionToRepeat =
        FunctionQuestions.updated(current, session.review())
            .map(new HarmlessProposals(session)::of);
  }

  /** Puts the question before this one again. Every answer stays. */
  void back(Question current) {
    answeredQuestions.removeIf(before -> before.id().equals(current.id()));
    if (!answeredQuestions.isEmpty()) {
      Question previous = answeredQuestions.pop();
      skippedIds.remove(previous.id());
      questionToRepeat =
          FunctionQuestions.updated(previous, session.review()).or(() -> Optional.of(previous));
    }
  }

  /** Takes over the answers of a session that was stopped; a person can return to them, too. */
  void resumed(List<Question> questionsBefore) {
    Set<String> openIds =
        questions().stream().map(Question::id).collect(Collectors.toCollection(LinkedHashSet::new));
    for (Question question : questionsBefore) {
      boolean isAnswered =
          question.fields().stream()
              .anyMatch(it -> session.answers().answered().containsKey(it.path()));
      boolean isClosed =
          !openIds.contains(question.id())
              || question.fields().stream().allMatch(QuestionField::mayStayEmpty);
      // Only a finished question with its own screen has used up a slot.
      if (isAnswered && isAlone(question) && isClosed) {
        put(question);
        answeredNow(question);
      }
    }
  }

  /** Answers that exclude each other are not proposed again; the strongest choices always agree. */
  void exclude(Collection<String> paths) {
    contradictingPaths.addAll(paths);
  }

  /** Answers that are to be given again, though they were given. */
  void reopen(Collection<String> paths) {
    reopenedPaths.addAll(paths);
  }

  /** Reopens these paths if there is a question for any of them, and returns whether there is. */
  boolean isReopened(Collection<String> paths) {
    reopenedPaths.addAll(paths);
    boolean hasQuestion =
        questions().stream()
            .flatMap(question -> question.fields().stream())
            .flatMap(field -> field.paths().stream())
            .anyMatch(paths::contains);
    if (!hasQuestion) {
      reopenedPaths.removeAll(paths);
    }
    return hasQuestion;
  }

  /** Records that a question was answered, so that it is neither reopened nor contradicted. */
  void settle(Question question) {
    question.fields().forEach(field -> reopenedPaths.removeAll(field.paths()));
    question.fields().forEach(field -> contradictingPaths.removeAll(field.paths()));
  }

  boolean isReopen(String path) {
    return reopenedPaths.contains(path);
  }

  /** Whether nothing has to be answered again. */
  boolean isSettled() {
    return reopenedPaths.isEmpty();
  }

  void skip(QuestionTopic topic) {
    skippedTopics.add(topic);
  }
}
