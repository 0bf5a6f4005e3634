package godmode.engine.interview;

import godmode.engine.session.Session;
import godmode.engine.session.SessionAnswers;
import godmode.interview.Question;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField;
import godmode.interview.QuestionField.Role;
import godmode.interview.QuestionTopic;
import godmode.interview.Reply.FieldValue;
import godmode.interview.Reply.Provenance;
import godmode.record.DesignRecordWriter.Note;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Proposes answers to all remaining questions on one screen. The screen includes the questions that
 * open once the first proposals are accepted.
 */
final class ProposedAnswersFile {
  /** Answers open further questions no deeper than this. */
  private static final int ROUNDS_MAX = 6;

  private final Session session;

  /** Tries proposals in a review, to find those that would cause a finding if accepted. */
  private final HarmlessProposals harmless;

  /** Whether each question is tried in a review of its own, which takes longer. */
  private final boolean isCareful;

  /** The questions that were tried, each as its id followed by the paths of its fields. */
  private final Set<String> triedQuestionKeys = new HashSet<>();

  private final SessionAnswers.State initialState;
  private final Supplier<List<Question>> openQuestions;

  /** The fields of the screen, by the path of their answer in the design record. */
  private final Map<String, QuestionField> fieldsByPath = new LinkedHashMap<>();

  private final Map<String, String> proposedValuesByPath = new LinkedHashMap<>();

  /** The questions that the fields come from. */
  private final Map<String, Question> sourceQuestionsById = new LinkedHashMap<>();

  private ProposedAnswersFile(
      Session session, Supplier<List<Question>> openQuestions, boolean isCareful) {
    this.session = session;
    this.isCareful = isCareful;
    this.harmless = new HarmlessProposals(session);
    this.initialState = session.answers().state();
    this.openQuestions = openQuestions;
  }

  /**
   * Returns the screen; empty if nothing can be proposed. If one question is left, it is asked as
   * it is. The session is left unchanged.
   *
   * @param isFirstQuestion whether nothing was asked before
   */
  static Optional<Question> of(
      Session session, Supplier<List<Question>> openQuestions, boolean isFirstQuestion) {
    ProposedAnswersFile proposed =
        new ProposedAnswersFile(session, openQuestions, /* isCareful= */ false);
    // The slow, careful pass is needed only if the proposals together cause a finding.
    if (!proposed.collect()) {
      proposed = new ProposedAnswersFile(session, openQuestions, /* isCareful= */ true);
      proposed.collect();
    }
    return proposed.fieldsByPath.isEmpty()
        ? Optional.empty()
        : Optional.of(proposed.question(isFirstQuestion));
  }

  /** Collects the proposals; says whether all of them together cause no finding. */
  private boolean collect() {
    int rounds = 0;
    while (rounds < ROUNDS_MAX && proposeOpenQuestions()) {
      rounds++;
    }
    boolean isUnharmed = harmless.isUnharmed();
    session.answers().restore(initialState);
    return isUnharmed;
  }

  private Question question(boolean isFirstQuestion) {
    if (sourceQuestionsById.size() == 1) {
      Question onlyQuestion = sourceQuestionsById.values().iterator().next();
      // An option sets several fields at once, so a question with options keeps all its fields.
      return onlyQuestion.consequences().options().isEmpty()
          ? onlyQuestion.with(List.copyOf(fieldsByPath.values()))
          : harmless.of(onlyQuestion);
    }
    return new Question(
        "proposals",
        QuestionTopic.PROPOSALS,
        isFirstQuestion
            ? "Do you accept these proposals?"
            : "Do you accept these proposals for everything else?",
        /* rules= */ List.of(),
        /* rows= */ List.of(),
        /* detected= */ List.of(),
        List.copyOf(fieldsByPath.values()),
        /* advice= */ List.of());
  }

  /** Proposes answers to the open questions and applies them; returns whether it added any. */
  private boolean proposeOpenQuestions() {
    int fieldCountBefore = fieldsByPath.size();
    Map<String, String> roundValues = new LinkedHashMap<>();
    for (Question question : openQuestions.get()) {
      // A question is tried again if earlier answers have changed its fields.
      if (!triedQuestionKeys.add(
          question.id() + question.fields().stream().map(QuestionField::path).toList())) {
        continue;
      }
      Map<String, String> recordValues = new LinkedHashMap<>();
      Map<String, Note> notes = new LinkedHashMap<>();
      // Accepting the proposal of a CHOICE field records nothing, so the screen leaves it out.
      Question withProposals =
          question.with(
              question.fields().stream()
                  .map(
                      field ->
                          field.proposing(
                              field.role() == Role.CHOICE ? Optional.empty() : proposal(field)))
                  .toList());
      for (QuestionField field :
          (isCareful ? harmless.of(withProposals) : withProposals).fields()) {
        Optional<Proposal> proposal = field.proposal();
        // A field may be conditional on earlier fields of its question, which applies() checks.
        if (proposal.isPresent()
            && !fieldsByPath.containsKey(field.path())
            && !isAnswered(field)
            && question.applies(field, proposedValuesByPath)) {
          fieldsByPath.put(field.path(), field.proposing(proposal));
          sourceQuestionsById.put(question.id(), question);
          proposedValuesByPath.put(field.path(), proposal.get().value());
          RepliesToRecordValues.expand(
              question,
              field.path(),
              new FieldValue(proposal.get().value(), Provenance.CONFIRMED, ""),
              recordValues,
              notes);
        }
      }
      // The careful pass tries each question on top of the answers to the previous ones.
      if (isCareful && !recordValues.isEmpty()) {
        session.answers().answer(recordValues, notes);
      }
      roundValues.putAll(recordValues);
    }
    // The fast pass applies all answers of the round at once, which takes only one review.
    if (!isCareful && !roundValues.isEmpty()) {
      session.answers().answer(roundValues, Map.of());
    }
    return fieldsByPath.size() > fieldCountBefore;
  }

  /** What this session has answered is not proposed again, even if a rule still asks for it. */
  private boolean isAnswered(QuestionField field) {
    // The answer must also have arrived in the declared values, which the review reads.
    return initialState.answered().containsKey(field.path())
        && initialState.declared().text(field.path()).isPresent();
  }

  /**
   * Returns the field's proposal, or else its safe value, which is assumed if nobody knows the
   * answer. An optional field gets no such fallback, because it may stay empty.
   */
  private static Optional<Proposal> proposal(QuestionField field) {
    return field
        .proposal()
        .or(
            () ->
                field.safe().isEmpty() || field.role() == Role.OPTIONAL
                    ? Optional.empty()
                    : Optional.of(new Proposal(field.safe(), "the safe value")));
  }
}
