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
 * Proposes answers to all remaining questions on one screen. What opens once the first of them are
 * accepted belongs to it.
 */
final class ProposedAnswersFile {
  /** Answers open further questions no deeper than this. */
  private static final int ROUNDS = 6;

  private final Session session;
  private final HarmlessProposals harmless;

  /** Whether each question is tried in a review of its own, which takes longer. */
  private final boolean isCareful;

  private final Set<String> tried = new HashSet<>();
  private final SessionAnswers.State before;
  private final Supplier<List<Question>> open;
  private final Map<String, QuestionField> fields = new LinkedHashMap<>();
  private final Map<String, String> texts = new LinkedHashMap<>();
  private final Map<String, Question> from = new LinkedHashMap<>();

  private ProposedAnswersFile(Session session, Supplier<List<Question>> open, boolean isCareful) {
    this.session = session;
    this.isCareful = isCareful;
    this.harmless = new HarmlessProposals(session);
    this.before = session.answers().state();
    this.open = open;
  }

  /**
   * The screen; nothing if nothing can be proposed. Where one question is left, it is asked as it
   * is. The session is afterwards as it was.
   *
   * @param first whether nothing was asked before
   */
  static Optional<Question> of(Session session, Supplier<List<Question>> open, boolean first) {
    ProposedAnswersFile proposed = new ProposedAnswersFile(session, open, false);
    if (!proposed.collect()) {
      proposed = new ProposedAnswersFile(session, open, true);
      proposed.collect();
    }
    return proposed.fields.isEmpty() ? Optional.empty() : Optional.of(proposed.question(first));
  }

  /** Collects the proposals; says whether all of them together cause no finding. */
  private boolean collect() {
    int rounds = 0;
    while (rounds < ROUNDS && round()) {
      rounds++;
    }
    boolean isUnharmed = harmless.isUnharmed();
    session.answers().restore(before);
    return isUnharmed;
  }

  private Question question(boolean first) {
    if (from.size() == 1) {
      Question only = from.values().iterator().next();
      return only.consequences().options().isEmpty()
          ? only.with(List.copyOf(fields.values()))
          : harmless.of(only);
    }
    return new Question(
        "proposals",
        QuestionTopic.PROPOSALS,
        first
            ? "Do you accept these proposals?"
            : "Do you accept these proposals for everything else?",
        List.of(),
        List.of(),
        List.of(),
        List.copyOf(fields.values()),
        List.of());
  }

  /** Adds what is open now and says it; whether there was anything. */
  private boolean round() {
    int known = fields.size();
    Map<String, String> all = new LinkedHashMap<>();
    for (Question question : open.get()) {
      if (!tried.add(
          question.id() + question.fields().stream().map(QuestionField::path).toList())) {
        continue;
      }
      Map<String, String> given = new LinkedHashMap<>();
      Map<String, Note> notes = new LinkedHashMap<>();
      Question proposing =
          question.with(
              question.fields().stream()
                  .map(
                      it ->
                          it.proposing(it.role() == Role.CHOICE ? Optional.empty() : proposal(it)))
                  .toList());
      for (QuestionField field : (isCareful ? harmless.of(proposing) : proposing).fields()) {
        Optional<Proposal> proposal = field.proposal();
        if (proposal.isPresent()
            && !fields.containsKey(field.path())
            && !isAnswered(field)
            && question.applies(field, texts)) {
          fields.put(field.path(), field.proposing(proposal));
          from.put(question.id(), question);
          texts.put(field.path(), proposal.get().value());
          RepliesToRecordValues.expand(
              question,
              field.path(),
              new FieldValue(proposal.get().value(), Provenance.CONFIRMED, ""),
              given,
              notes);
        }
      }
      if (isCareful && !given.isEmpty()) {
        session.answers().answer(given, notes);
      }
      all.putAll(given);
    }
    if (!isCareful && !all.isEmpty()) {
      session.answers().answer(all, Map.of());
    }
    return fields.size() > known;
  }

  /** What this session has answered is not proposed again, even if a rule still asks for it. */
  private boolean isAnswered(QuestionField field) {
    return before.answered().containsKey(field.path())
        && before.declared().text(field.path()).isPresent();
  }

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
