package godmode.engine.interview;

import godmode.core.consistency.ConflictingAnswers;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.Attributes;
import godmode.core.promise.Requirements;
import godmode.core.report.ReviewSection;
import godmode.core.review.ChosenDeployment;
import godmode.core.review.Finding;
import godmode.core.review.OpenDecision;
import godmode.core.review.Review;
import godmode.engine.session.Session;
import godmode.engine.session.SessionAnswers;
import godmode.interview.AnswerChoice;
import godmode.interview.AnswerSource;
import godmode.interview.AnswerSource.Progress;
import godmode.interview.FunctionQuestions;
import godmode.interview.MapQuestions;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Asks for what is open, one screen at a time, and reviews after each answer. Answers that exclude
 * each other put CAP again; an answer that a rule refuses is put once more, with the reason.
 */
public final class Interview {
  private static final int DISCARDS_MAX = 5;

  /** A need that the files do not meet is a result of the interview, not a mistake in it. */
  private static final Pattern NEED =
      Pattern.compile(
          "survives\\..*|(functions|needs)\\..*|operations\\..*\\.duplicates|data\\..*\\.(rpo|rto|survives|reads|partition|no-backup)");

  private final Session session;
  private final List<ReviewSection> parts;
  private final int roundsMax;
  private final Runnable kept;
  private final InterviewAgenda agenda;
  private final RejectedAnswers refusals;
  private final Map<String, String> earlierNeeds = new LinkedHashMap<>();
  private boolean isPastMap;
  private int discards;
  private int rounds;
  private String remark = "";

  /**
   * @param parts what to ask about; empty for the whole design
   * @param roundsMax how many questions may be put, those put again included
   */
  public Interview(Session session, List<ReviewSection> parts, int roundsMax) {
    this(session, parts, roundsMax, () -> {});
  }

  /**
   * @param kept runs after each answer, so that nothing is lost by what comes next
   */
  public Interview(Session session, List<ReviewSection> parts, int roundsMax, Runnable kept) {
    this(session, parts, roundsMax, kept, false);
  }

  private Interview(
      Session session, List<ReviewSection> parts, int roundsMax, Runnable kept, boolean each) {
    this.session = session;
    this.parts = List.copyOf(parts);
    this.roundsMax = roundsMax;
    this.kept = kept;
    this.agenda = new InterviewAgenda(session, parts, each);
    this.refusals = new RejectedAnswers(session);
  }

  /** The open decisions that the asked parts need; those of the CAP gate always. */
  public List<OpenDecision> open() {
    return agenda.open();
  }

  /**
   * Those that a person who was asked has to make still. What may stay empty is not among them, nor
   * are operations, which functions replace.
   */
  public List<OpenDecision> openAfterAsking() {
    List<OpenDecision> open = agenda.open();
    if (open.isEmpty()) {
      return open;
    }
    Set<String> optional =
        Questionnaire.open(session.review(), path -> false).stream()
            .flatMap(question -> question.fields().stream())
            .filter(QuestionField::mayStayEmpty)
            .flatMap(field -> field.paths().stream())
            .collect(Collectors.toSet());
    return open.stream()
        .filter(
            it -> !optional.contains(it.path()) && !it.attribute().equals(Attributes.OPERATIONS))
        .toList();
  }

  /**
   * What the interview would still ask, and only recommendations wait for. It is open where nobody
   * can be asked, and makes no item of the checklist open.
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
            it ->
                it.paths().stream()
                    .anyMatch(
                        path ->
                            session.answers().answered().containsKey(path)
                                || session.answers().fromFile().text(path).isPresent()))
        .toList();
  }

  /** Whether a person would be asked anything. */
  public boolean hasQuestions() {
    return agenda.next().isPresent();
  }

  /** Takes over a session that was stopped: what it had answered counts as put. */
  public int resume(SessionDraft draft) throws IOException {
    int answers = draft.resume(MapQuestions::isAbout);
    List<Question> before = agenda.questions();
    int toQuestions = draft.resume(path -> !MapQuestions.isAbout(path));
    agenda.resumed(before);
    isPastMap = toQuestions > 0;
    return answers + toQuestions;
  }

  /** Whether a resumed session had answered a question behind the map. */
  public boolean isPastMap() {
    return isPastMap;
  }

  /**
   * Lets a person choose the deployment, if there are several, and confirm its map.
   *
   * @param again whether a deployment that is chosen already is asked for, too
   */
  public void confirmMap(AnswerSource answers, boolean again) {
    boolean hasChoice = ChosenDeployment.candidates(session.review().designs()).size() > 1;
    if (again || MapQuestions.isDeploymentOpen(session.review())) {
      chooseDeployment(answers, hasChoice);
    }
    while (!answers.confirmMap(hasChoice)) {
      chooseDeployment(answers, true);
    }
  }

  /** Where the configuration leaves no choice, the record follows it. */
  private void chooseDeployment(AnswerSource answers, boolean isAsked) {
    Optional<Question> question = MapQuestions.deployment(session.review());
    if (question.isEmpty()) {
      return;
    }
    QuestionField field = question.get().fields().get(0);
    List<String> names = field.choices().stream().map(AnswerChoice::value).toList();
    AnswerSource.Check isKnown =
        (path, text) ->
            Optional.of("There is no deployment '" + text + "'. Choose one from the list.")
                .filter(unused -> !names.contains(text));
    Reply reply =
        new Reply.Answered(
            Map.of(field.path(), new FieldValue(names.get(0), Reply.Provenance.IMPLIED, "")));
    if (isAsked) {
      do {
        reply = answers.ask(question.get(), new Progress(0, 0, "", isKnown));
      } while (reply.equals(Reply.BACK));
    }
    if (reply instanceof Reply.Answered given && given.said().containsKey(field.path())) {
      Map<String, String> said = new LinkedHashMap<>();
      Map<String, Note> notes = new LinkedHashMap<>();
      given
          .said()
          .forEach(
              (path, value) ->
                  RepliesToRecordValues.expand(question.get(), path, value, said, notes));
      if (!said.containsValue(session.review().shownDesign().environment().name())) {
        session.answers().withdraw(path -> path.startsWith("functions."));
      }
      session.answers().answer(said, notes);
      kept.run();
    }
  }

  private DecisionContext situation() {
    return new DecisionContext(session.review().designs(), session.review().declared());
  }

  /** Asks until nothing is open, the person has had enough, or the rounds are spent. */
  public void run(AnswerSource answers) {
    boolean going = true;
    while (going && rounds < roundsMax) {
      Optional<Question> next = agenda.next();
      if (next.filter(it -> it.topic() != QuestionTopic.PROPOSALS).isEmpty()) {
        List<String> unasked = agenda.takeUnaskedFunctions();
        if (!unasked.isEmpty()) {
          Review before = session.review();
          answers.confirmNeeds(unasked);
          next = session.review().equals(before) ? next : agenda.next();
        }
      }
      going = next.isEmpty() ? discard(answers) : put(next.get(), answers);
    }
  }

  /** The map, the functions and the question about a connection write to the same lists. */
  private void noteEarlierNeeds(Question question) {
    session.answers().answered().entrySet().stream()
        .filter(it -> question.field(it.getKey()).isPresent())
        .forEach(it -> earlierNeeds.put(it.getKey(), it.getValue()));
  }

  private boolean put(Question question, AnswerSource answers) {
    rounds++;
    int askedBefore = agenda.asked();
    int number = agenda.put(question);
    if (question.topic() == QuestionTopic.UNKNOWN_EDGE && number > askedBefore) {
      noteEarlierNeeds(question);
    }
    int about = Math.min(Questionnaire.QUESTIONS_MAX, agenda.asked() - 1 + agenda.ahead(question));
    Progress progress = new Progress(number, about, remark, new Answering(question));
    Reply reply = answers.ask(question, progress);
    remark = "";
    if (reply instanceof Reply.Answered said) {
      take(question, said.said(), answers);
    } else if (reply.equals(Reply.NOT_KNOWN)) {
      take(question, RepliesToRecordValues.safe(question), answers);
    } else if (reply.equals(Reply.CORRECTED)) {
      rounds--;
      agenda.repeat(question);
    } else if (reply.equals(Reply.BACK)) {
      if (agenda.isAtStart(question)) {
        confirmMap(answers, false);
        agenda.restart();
      } else {
        agenda.back(question);
      }
    } else if (reply.equals(Reply.LEFT) && !question.gate()) {
      agenda.leave(question);
    } else {
      return false;
    }
    return !isEnough(answers);
  }

  /** The answers on one screen: each is checked with the others, and kept at once. */
  private final class Answering implements AnswerSource.Check {
    private final Question question;
    private final Map<String, String> screen = new LinkedHashMap<>();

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
      return new NeedsEditor(session, kept)
          .correct(FunctionQuestions.functionOf(question).orElseThrow(), text);
    }

    private Optional<String> impossible(String path, String text) {
      Map<String, String> said = new LinkedHashMap<>(screen);
      said.put(path, text);
      return situation().consistency().with(said).impossible().stream()
          .filter(it -> it.paths().contains(path))
          .filter(it -> it.paths().stream().allMatch(other -> isSettled(other, said)))
          .map(ConflictingAnswers::explained)
          .findFirst();
    }

    /** Only answers that are given count against a new one, not those that this screen changes. */
    private boolean isSettled(String path, Map<String, String> said) {
      return said.containsKey(path) || question.field(path).isEmpty();
    }

    @Override
    public void taken(String path, FieldValue value) {
      screen.put(path, value.text());
      Map<String, String> said = new LinkedHashMap<>();
      Map<String, Note> notes = new LinkedHashMap<>();
      RepliesToRecordValues.expand(question, path, value, said, notes);
      session.answers().remember(said, notes);
      kept.run();
    }
  }

  private void take(Question question, Map<String, FieldValue> given, AnswerSource answers) {
    agenda.answeredNow(question);
    List<Recommendation> known = DecisionTable.of(situation());
    Set<String> found = refusals.now();
    Map<String, String> said = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    given.forEach(
        (path, value) -> RepliesToRecordValues.expand(question, path, value, said, notes));
    withdraw(question, said.keySet());
    if (said.isEmpty()) {
      agenda.leave(question);
    } else {
      agenda.settle(question);
      session.answers().answer(said, notes);
      accepted(said.keySet());
      refusals.answered(said.keySet(), found);
      kept.run();
    }
    if (!question.consequences().today().isEmpty()) {
      answers.gaps(
          Requirements.of(session.review()).stream()
              .filter(requirement -> requirement.status().isGap())
              .filter(requirement -> said.containsKey(requirement.path()))
              .toList());
    } else if (!InterviewAgenda.LAST.contains(question.topic())
        && question.topic() != QuestionTopic.CONSISTENCY) {
      List<Recommendation> follows =
          DecisionTable.of(situation()).stream()
              .filter(recommendation -> !known.contains(recommendation))
              .toList();
      answers.tell(follows);
    }
    contradicted();
  }

  /** A new option replaces the one chosen before, including the values that only that one set. */
  private void withdraw(Question question, Set<String> kept) {
    if (!question.consequences().options().isEmpty()) {
      Predicate<String> isReplaced =
          path -> question.field(path).isPresent() && !kept.contains(path);
      session.answers().withdraw(isReplaced.and(path -> !earlierNeeds.containsKey(path)));
      earlierNeeds.forEach(
          (path, targets) -> {
            if (isReplaced.test(path) && !targets.equals(session.answers().answered().get(path))) {
              session.answers().answer(Map.of(path, targets), Map.of());
            }
          });
    }
  }

  /** Drafts that were accepted bring what belongs to them. */
  private void accepted(Set<String> said) {
    Map<String, String> details =
        Questionnaire.accepted(
            session.review(),
            path -> said.contains(path.startsWith("experiments.") ? "experiments" : path));
    if (!details.isEmpty()) {
      session.answers().answer(details, Map.of());
    }
  }

  /** Puts CAP again where answers exclude each other. */
  private void contradicted() {
    Optional<ConflictingAnswers> found =
        situation().consistency().contradictions().stream()
            .filter(it -> it.paths().stream().noneMatch(agenda::isReopen))
            .findFirst();
    if (found.isPresent()) {
      discards++;
      String data = found.get().data();
      agenda.reopen(found.get().paths());
      agenda.exclude(found.get().paths());
      agenda.reopen(gate(data));
      agenda.reopen(dependents(data));
      remark =
          found.get().explained()
              + " These answers contradict each other; answer CAP for "
              + data
              + " again.";
    } else if (agenda.isSettled() && !refusals.isStanding()) {
      discards = 0;
    }
  }

  private static List<String> gate(String dataClass) {
    String data = "data." + DesignRecordKey.key(dataClass);
    return List.of(data + ".reads", data + ".partition");
  }

  /** What was answered in this session and rests on the CAP of a class of data. */
  private List<String> dependents(String dataClass) {
    return StaleDecisions.dependents(situation(), dataClass).stream()
        .filter(session.answers().answered()::containsKey)
        .toList();
  }

  /** Puts an answer again that a rule refuses; once for each finding. */
  private boolean discard(AnswerSource answers) {
    for (Finding finding : session.review().findings()) {
      List<String> paths = refusals.refusedBy(finding);
      if (!paths.isEmpty()
          && paths.stream().noneMatch(NEED.asMatchPredicate())
          && agenda.isReopened(paths)) {
        discards++;
        refusals.tell(finding);
        remark = "Problem: " + finding.what() + ". " + finding.fix() + " Or keep the answer.";
        return !isEnough(answers);
      }
    }
    return false;
  }

  /** More than five answers in a row that cannot stay end the session. */
  private boolean isEnough(AnswerSource answers) {
    if (discards <= DISCARDS_MAX) {
      return false;
    }
    answers.remark(
        "The session ends here because more than "
            + DISCARDS_MAX
            + " answers in a row have problems. Your answers are kept; the problems are listed"
            + " below.");
    return true;
  }

  /**
   * The questions as an answers file to fill in: those that are open, and those that open when what
   * is proposed is said. The session is afterwards as it was.
   */
  public String template() {
    SessionAnswers.State state = session.answers().state();
    Map<String, Question> found = new LinkedHashMap<>();
    new Interview(session, parts, roundsMax, () -> {}, true)
        .run(
            (question, progress) -> {
              boolean first = found.putIfAbsent(question.id(), question) == null;
              return first
                  ? new Reply.Answered(RepliesToRecordValues.likely(question))
                  : Reply.ENOUGH;
            });
    session.answers().restore(state);
    return AnswersTemplate.of(session.system(), List.copyOf(found.values()));
  }
}
