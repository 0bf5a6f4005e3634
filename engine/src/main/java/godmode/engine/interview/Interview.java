package godmode.engine.interview;

import godmode.core.analysis.consistency.ConflictingAnswers;
import godmode.core.assembly.design.DesignRecordKey;
import godmode.core.facts.fact.Attributes;
import godmode.core.judgment.promise.Requirements;
import godmode.core.judgment.report.ReviewSection;
import godmode.core.judgment.review.Finding;
import godmode.core.judgment.review.OpenDecision;
import godmode.core.judgment.review.Review;
import godmode.engine.session.Session;
import godmode.engine.session.SessionAnswers;
import godmode.interview.AnswerSource;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.FunctionQuestions;
import godmode.interview.MapQuestions;
import godmode.interview.PairQuestions;
import godmode.interview.Question;
import godmode.interview.QuestionField;
import godmode.interview.QuestionTopic;
import godmode.interview.Questionnaire;
import godmode.interview.Reply;
import godmode.interview.Reply.FieldValue;
import godmode.interview.advice.DecisionContext;
import godmode.interview.advice.DecisionTable;
import godmode.interview.advice.Recommendation;
import godmode.record.AnswersTemplate;
import godmode.record.DesignRecordSchema;
import godmode.record.DesignRecordWriter.Note;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Asks the open questions, one screen at a time, and reviews the design after each answer. If
 * answers contradict each other, it repeats the CAP question, which decides how data behaves in a
 * network partition. If a rule rejects an answer, it asks once more and gives the reason.
 *
 * <p>The <em>map</em> is the overview of components and functions that the person confirms first. A
 * <em>function</em> is something that users do, such as placing an order, and its <em>needs</em>
 * are the components that it depends on. A <em>path</em> is the key of an answer in the design
 * record, the file that stores the decisions.
 */
public final class Interview {
  private static final int REJECTIONS_MAX = 5;

  /**
   * Matches the record paths of requirements, such as {@code data.orders.rpo}. A requirement that
   * the files do not meet is a result of the interview, not a mistake in it.
   */
  private static final Pattern REQUIREMENT_PATH =
      Pattern.compile(
          "survives\\..*|(functions|needs|pairs)\\..*|operations\\..*\\.duplicates|data\\..*\\.(rpo|rto|survives|reads|partition|no-backup)");

  private final Session session;

  /** The sections of the review to ask about; empty for the whole design. */
  private final List<ReviewSection> sections;

  private final int roundsMax;

  /** Runs after each answer, to save it. */
  private final Runnable onAnswer;

  private final InterviewAgenda agenda;
  private final RejectedAnswers rejectedAnswers;

  /**
   * The lists of needs, by path, as they were before a question about a connection changed them.
   */
  private final Map<String, String> earlierNeeds = new LinkedHashMap<>();

  private boolean isPastMap;

  /** How many answers in a row contradicted others or were rejected by a rule. */
  private int rejectionsInARow;

  /** How many questions were asked, including repeated ones. */
  private int rounds;

  /** The note to show with the next question; empty if there is none. */
  private String remark = "";

  /**
   * @param sections what to ask about; empty for the whole design
   * @param roundsMax how many questions may be put, those put again included
   */
  public Interview(Session session, List<ReviewSection> sections, int roundsMax) {
    this(session, sections, roundsMax, () -> {});
  }

  /**
   * @param onAnswer runs after each answer, so that nothing is lost by what comes next
   */
  public Interview(
      Session session, List<ReviewSection> sections, int roundsMax, Runnable onAnswer) {
    this(session, sections, roundsMax, onAnswer, /* asksEachSeparately= */ false);
  }

  private Interview(
      Session session,
      List<ReviewSection> sections,
      int roundsMax,
      Runnable onAnswer,
      boolean asksEachSeparately) {
    this.session = session;
    this.sections = List.copyOf(sections);
    this.roundsMax = roundsMax;
    this.onAnswer = onAnswer;
    this.agenda = new InterviewAgenda(session, sections, asksEachSeparately);
    this.rejectedAnswers = new RejectedAnswers(session);
  }

  /** Returns the open decisions that the requested sections need, and always those about CAP. */
  public List<OpenDecision> open() {
    return agenda.open();
  }

  /**
   * Returns the decisions that are still open after a person was asked. It leaves out those that
   * may stay empty, and operations, which functions replace.
   */
  public List<OpenDecision> openAfterAsking() {
    List<OpenDecision> open = agenda.open();
    if (open.isEmpty()) {
      return open;
    }
    Set<String> optionalPaths =
        // No answer is to be asked again, hence the predicate that is always false.
        Questionnaire.open(session.review(), path -> false).stream()
            .flatMap(question -> question.fields().stream())
            .filter(QuestionField::mayStayEmpty)
            .flatMap(field -> field.paths().stream())
            .collect(Collectors.toSet());
    return open.stream()
        .filter(
            decision ->
                !optionalPaths.contains(decision.path())
                    && !decision.attribute().equals(Attributes.OPERATIONS))
        .toList();
  }

  /**
   * Returns the unanswered fields that only recommendations need. They remain if nobody can be
   * asked, and leave no item of the checklist open. There are none until CAP is decided.
   */
  public List<QuestionField> unanswered() {
    return isGateClosed() ? List.of() : agenda.unanswered();
  }

  /** Whether nothing may be designed yet: how the data behaves in a partition is not decided. */
  public boolean isGateClosed() {
    return session.review().open().stream().anyMatch(OpenDecision::isGate);
  }

  /** Answers of this session that no system can satisfy; nothing is designed on them. */
  public List<ConflictingAnswers> impossible() {
    return situation().consistency().impossible().stream()
        .filter(
            conflict ->
                conflict.paths().stream()
                    .anyMatch(
                        path ->
                            session.answers().answered().containsKey(path)
                                || session.answers().fromFile().text(path).isPresent()))
        .toList();
  }

  /** Whether a person would be asked anything. */
  public boolean hasQuestions() {
    return agenda.next().isPresent()
        || (sections.contains(ReviewSection.CAP)
            && !PairQuestions.undecided(session.review().shownDesign()).isEmpty());
  }

  /** Resumes a stopped session, whose answers count as asked, and returns their number. */
  public int resume(SessionDraft draft) throws IOException {
    int mapAnswerCount = draft.resume(MapQuestions::isAbout);
    List<Question> questionsBefore = agenda.questions();
    int questionAnswerCount = draft.resume(path -> !MapQuestions.isAbout(path));
    agenda.resumed(questionsBefore);
    isPastMap = questionAnswerCount > 0;
    return mapAnswerCount + questionAnswerCount;
  }

  /** Whether a resumed session had answered a question that comes after the map. */
  public boolean isPastMap() {
    return isPastMap;
  }

  /**
   * Lets a person choose the deployment, if there are several, and confirm its map.
   *
   * @param asksEvenIfChosen whether a deployment that is chosen already is asked for, too
   */
  public void confirmMap(AnswerSource answers, boolean asksEvenIfChosen) {
    boolean hasChoice = answers.offersDeployments();
    if (asksEvenIfChosen || MapQuestions.isDeploymentOpen(session.review())) {
      chooseDeployment(answers, hasChoice);
    }
    // The result is false if the person goes back to the choice of a deployment.
    while (!answers.confirmMap(hasChoice)) {
      chooseDeployment(answers, /* isAsked= */ true);
    }
  }

  /**
   * Records the deployment. Unless {@code isAsked}, it records the shown one without a question.
   */
  private void chooseDeployment(AnswerSource answers, boolean isAsked) {
    Optional<Question> question = MapQuestions.deployment(session.review());
    if (question.isEmpty() && !isAsked) {
      return;
    }
    String path = Attributes.CHOSEN_ENVIRONMENT.record();
    String shown = session.review().shownDesign().environment().name();
    Reply reply =
        isAsked
            ? answers.chooseDeployment()
            : new Reply.Answered(Map.of(path, new FieldValue(shown, Reply.Provenance.IMPLIED, "")));
    // Any other reply, such as skipping the question, leaves the deployment undecided.
    if (reply instanceof Reply.Answered answered) {
      Map<String, String> recordValues = new LinkedHashMap<>();
      Map<String, Note> notes = new LinkedHashMap<>();
      for (FieldValue value : answered.said().values()) {
        recordValues.put(path, value.text());
        question.ifPresent(
            it -> RepliesToRecordValues.expand(it, path, value, recordValues, notes));
      }
      // The functions belong to the deployment that was shown, and do not fit another one.
      if (!recordValues.containsValue(shown)) {
        session.answers().withdraw(it -> it.startsWith("functions."));
      }
      session.answers().answer(recordValues, notes);
      onAnswer.run();
    }
  }

  private DecisionContext situation() {
    return new DecisionContext(session.review().designs(), session.review().declared());
  }

  /** Asks until nothing is open, the person has had enough, or the rounds are spent. */
  public void run(AnswerSource answers) {
    if (answers.hasGrid()) {
      agenda.skip(QuestionTopic.UNKNOWN_EDGE);
    }
    boolean shouldContinue = true;
    while (shouldContinue && rounds < roundsMax) {
      Optional<Question> next = agenda.next();
      // Before the final screen, the person confirms the needs of the functions that got no
      // question.
      if (next.filter(it -> it.topic() != QuestionTopic.PROPOSALS).isEmpty()) {
        List<String> unaskedFunctions = agenda.takeUnaskedFunctions();
        if (!unaskedFunctions.isEmpty()) {
          Review before = session.review();
          answers.confirmNeeds(unaskedFunctions);
          // A correction changes the review, and with it perhaps the next question.
          next = session.review().equals(before) ? next : agenda.next();
        }
      }
      shouldContinue = next.isEmpty() ? reopenRejectedAnswer(answers) : ask(next.get(), answers);
    }
  }

  /**
   * Saves what the map or a function's question has already recorded at the paths of a question
   * about a connection, so that choosing another option there can restore it.
   */
  private void noteEarlierNeeds(Question question) {
    session.answers().answered().entrySet().stream()
        .filter(it -> question.field(it.getKey()).isPresent())
        .forEach(it -> earlierNeeds.put(it.getKey(), it.getValue()));
  }

  /** Asks one question and handles the reply; returns whether the interview continues. */
  private boolean ask(Question question, AnswerSource answers) {
    rounds++;
    int askedBefore = agenda.asked();
    int number = agenda.put(question);
    // UNKNOWN_EDGE asks what happens when a detected connection is down. The number exceeds the
    // earlier count only when a question is asked for the first time.
    if (question.topic() == QuestionTopic.UNKNOWN_EDGE && number > askedBefore) {
      noteEarlierNeeds(question);
    }
    // The current question is in both counts, hence the subtraction.
    int estimatedTotal =
        Math.min(Questionnaire.QUESTIONS_MAX, agenda.asked() - 1 + agenda.ahead(question));
    Progress progress = new Progress(number, estimatedTotal, remark, new Answering(question));
    Reply reply = answers.ask(question, progress);
    remark = "";
    if (reply instanceof Reply.Answered answered) {
      recordAnswers(question, answered.said(), answers);
    } else if (reply.equals(Reply.NOT_KNOWN)) {
      // "Don't know" records the safe value of each field as an assumption.
      recordAnswers(question, RepliesToRecordValues.safe(question), answers);
    } else if (reply.equals(Reply.CORRECTED)) {
      // A correction of the function's needs is no answer, so it costs no round.
      rounds--;
      agenda.repeat(question);
    } else if (reply.equals(Reply.BACK)) {
      // The screen before the first question is the map.
      if (agenda.isAtStart(question)) {
        confirmMap(answers, /* asksEvenIfChosen= */ false);
        agenda.restart();
      } else {
        agenda.back(question);
      }
    } else if (reply.equals(Reply.LEFT) && !question.gate()) {
      // LEFT skips a question. Everything depends on CAP (the gate), so skipping that one ends the
      // interview, as a request to finish does.
      agenda.leave(question);
    } else {
      return false;
    }
    return !endsAfterRejections(answers);
  }

  /** The answers on one screen: each is checked with the others, and kept at once. */
  private final class Answering implements AnswerSource.Check {
    private final Question question;
    private final Map<String, String> answersOnScreen = new LinkedHashMap<>();

    private Answering(Question question) {
      this.question = question;
    }

    @Override
    public Optional<String> problem(String path, String text) {
      return DesignRecordSchema.check(path, text).or(() -> impossible(path, text));
    }

    @Override
    public Optional<String> problem(Map<String, String> values) {
      return situation().consistency().with(values).impossible().stream()
          .filter(it -> it.paths().stream().anyMatch(values::containsKey))
          .map(ConflictingAnswers::explained)
          .findFirst();
    }

    @Override
    public Optional<String> correct(String text) {
      return new NeedsEditor(session, onAnswer)
          .correct(FunctionQuestions.functionOf(question).orElseThrow(), text);
    }

    private Optional<String> impossible(String path, String text) {
      Map<String, String> values = new LinkedHashMap<>(answersOnScreen);
      values.put(path, text);
      return situation().consistency().with(values).impossible().stream()
          .filter(it -> it.paths().contains(path))
          .filter(
              it -> it.paths().stream().allMatch(conflictPath -> isSettled(conflictPath, values)))
          .map(ConflictingAnswers::explained)
          .findFirst();
    }

    /** Only answers that are given count against a new one, not those that this screen changes. */
    private boolean isSettled(String path, Map<String, String> values) {
      return values.containsKey(path) || question.field(path).isEmpty();
    }

    @Override
    public void taken(String path, FieldValue value) {
      answersOnScreen.put(path, value.text());
      Map<String, String> recordValues = new LinkedHashMap<>();
      Map<String, Note> notes = new LinkedHashMap<>();
      RepliesToRecordValues.expand(question, path, value, recordValues, notes);
      keepEarlierNotes(recordValues, notes);
      session.answers().remember(recordValues, notes);
      onAnswer.run();
    }
  }

  private void recordAnswers(
      Question question, Map<String, FieldValue> valuesByPath, AnswerSource answers) {
    agenda.answeredNow(question);
    List<Recommendation> recommendationsBefore = DecisionTable.of(situation());
    Set<String> findingsBefore = rejectedAnswers.now();
    Map<String, String> recordValues = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    valuesByPath.forEach(
        (path, value) -> RepliesToRecordValues.expand(question, path, value, recordValues, notes));
    if (question.consequences().options().isEmpty()) {
      keepEarlierNotes(recordValues, notes);
    }
    withdraw(question, recordValues.keySet());
    // Accepting a recommendation records nothing, so the question has to be closed explicitly.
    if (recordValues.isEmpty()) {
      agenda.leave(question);
    } else {
      agenda.settle(question);
      session.answers().answer(recordValues, notes);
      addDetailsOfAcceptedDrafts(recordValues.keySet());
      rejectedAnswers.answered(recordValues.keySet(), findingsBefore);
      onAnswer.run();
    }
    // A question that describes today's behavior is followed by the requirements from its answer
    // that the files do not meet ("gaps"). Others are followed by the recommendations that the
    // answer has added, except the closing questions (LAST), which are themselves drafted from the
    // answers, and the question in which the person picks each operation's consistency level.
    if (!question.consequences().today().isEmpty()) {
      answers.gaps(
          Requirements.of(session.review()).stream()
              .filter(requirement -> requirement.status().isGap())
              .filter(requirement -> recordValues.containsKey(requirement.path()))
              .toList());
    } else if (!InterviewAgenda.LAST.contains(question.topic())
        && question.topic() != QuestionTopic.CONSISTENCY) {
      List<Recommendation> newRecommendations =
          DecisionTable.of(situation()).stream()
              .filter(recommendation -> !recommendationsBefore.contains(recommendation))
              .toList();
      answers.tell(newRecommendations);
    }
    reopenContradictions();
  }

  /** Enter on an earlier answer must not turn a stated need into an accepted proposal. */
  private void keepEarlierNotes(Map<String, String> values, Map<String, Note> notes) {
    notes
        .entrySet()
        .removeIf(
            note ->
                note.getValue().from().equals(Reply.Provenance.CONFIRMED.word())
                    && Objects.equals(
                        values.get(note.getKey()),
                        session.answers().answered().get(note.getKey())));
  }

  /** A new option replaces the one chosen before, including the values that only that one set. */
  private void withdraw(Question question, Set<String> keptPaths) {
    if (!question.consequences().options().isEmpty()) {
      Predicate<String> isReplaced =
          path -> question.field(path).isPresent() && !keptPaths.contains(path);
      session.answers().withdraw(isReplaced.and(path -> !earlierNeeds.containsKey(path)));
      // A list that existed before the question returns to its earlier value instead.
      earlierNeeds.forEach(
          (path, targets) -> {
            if (isReplaced.test(path) && !targets.equals(session.answers().answered().get(path))) {
              session.answers().answer(Map.of(path, targets), Map.of());
            }
          });
    }
  }

  /** Records the details of the drafted experiments that were just accepted. */
  private void addDetailsOfAcceptedDrafts(Set<String> answeredPaths) {
    Map<String, String> details =
        Questionnaire.accepted(
            session.review(),
            // One answer, at the path "experiments", accepts all drafts.
            path -> answeredPaths.contains(path.startsWith("experiments.") ? "experiments" : path));
    if (!details.isEmpty()) {
      session.answers().answer(details, Map.of());
    }
  }

  /** Reopens the CAP question for data about which answers contradict each other. */
  private void reopenContradictions() {
    Optional<ConflictingAnswers> contradiction =
        situation().consistency().contradictions().stream()
            // A contradiction whose answers are already waiting to be asked again is not counted
            // twice.
            .filter(it -> it.paths().stream().noneMatch(agenda::isReopen))
            .findFirst();
    if (contradiction.isPresent()) {
      rejectionsInARow++;
      String dataClass = contradiction.get().data();
      agenda.reopen(contradiction.get().paths());
      agenda.exclude(contradiction.get().paths());
      agenda.reopen(capPaths(dataClass));
      agenda.reopen(dependents(dataClass));
      remark =
          contradiction.get().explained()
              + " These answers contradict each other; answer CAP for "
              + dataClass
              + " again.";
    } else if (agenda.isSettled() && !rejectedAnswers.isStanding()) {
      // No answer waits to be asked again, and the last rejected one no longer causes its finding.
      rejectionsInARow = 0;
    }
  }

  private static List<String> capPaths(String dataClass) {
    String prefix = "data." + DesignRecordKey.key(dataClass);
    return List.of(prefix + ".reads", prefix + ".partition");
  }

  /** What was answered in this session and rests on the CAP of a class of data. */
  private List<String> dependents(String dataClass) {
    return StaleDecisions.dependents(situation(), dataClass).stream()
        .filter(session.answers().answered()::containsKey)
        .toList();
  }

  /**
   * Reopens an answer that a rule rejects, once for each finding; returns whether the interview
   * continues.
   */
  private boolean reopenRejectedAnswer(AnswerSource answers) {
    for (Finding finding : session.review().findings()) {
      List<String> paths = rejectedAnswers.refusedBy(finding);
      // The paths are the answers that cause the finding. isReopened schedules them to be asked
      // again, and is false if no question covers them.
      if (!paths.isEmpty()
          && paths.stream().noneMatch(REQUIREMENT_PATH.asMatchPredicate())
          && agenda.isReopened(paths)) {
        rejectionsInARow++;
        rejectedAnswers.tell(finding);
        remark = "Problem: " + finding.what() + ". " + finding.fix() + " Or keep the answer.";
        return !endsAfterRejections(answers);
      }
    }
    return false;
  }

  /** More than five answers in a row that cannot stay end the session. */
  private boolean endsAfterRejections(AnswerSource answers) {
    if (rejectionsInARow <= REJECTIONS_MAX) {
      return false;
    }
    answers.remark(
        "The session ends here because more than "
            + REJECTIONS_MAX
            + " answers in a row have problems. Your answers are kept; the problems are listed"
            + " below.");
    return true;
  }

  /**
   * Returns the questions as an answers file to fill in: those that are open, and those that the
   * proposed answers would open. The session is left unchanged.
   */
  public String template() {
    SessionAnswers.State state = session.answers().state();
    Map<String, Question> questionsById = new LinkedHashMap<>();
    new Interview(session, sections, roundsMax, () -> {}, /* asksEachSeparately= */ true)
        .run(
            (question, progress) -> {
              boolean isFirstTime = questionsById.putIfAbsent(question.id(), question) == null;
              // A repeated question would get the same answer again, so the run ends there.
              return isFirstTime
                  ? new Reply.Answered(RepliesToRecordValues.likely(question))
                  : Reply.ENOUGH;
            });
    session.answers().restore(state);
    if (QuestionTopic.PAIRS.isFor(sections)) {
      PairQuestions.open(session.review()).forEach(it -> questionsById.put(it.id(), it));
    }
    return AnswersTemplate.of(session.system(), List.copyOf(questionsById.values()));
  }
}
