package godmode.engine.interview;

import godmode.core.report.ReviewSection;
import godmode.core.review.OpenDecision;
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
 * Tracks the asked and the remaining questions of an interview. The important ones are asked one by
 * one; the rest is one screen of proposals.
 */
final class InterviewAgenda {
  /** What is drafted from the answers, and so comes after them. */
  static final List<QuestionTopic> LAST =
      List.of(QuestionTopic.PLAN, QuestionTopic.EXPERIMENTS, QuestionTopic.PROPOSALS);

  /** Decisions for which no proposal is safe enough to accept unread. */
  private static final Set<QuestionTopic> ALONE =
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
  private final List<ReviewSection> parts;
  private final boolean each;
  private final Deque<Question> past = new ArrayDeque<>();
  private final Set<String> left = new LinkedHashSet<>();
  private final Set<String> again = new LinkedHashSet<>();
  private final Set<String> asked = new LinkedHashSet<>();
  private final Set<String> unasked = new LinkedHashSet<>();
  private final Set<String> excluding = new LinkedHashSet<>();
  private Optional<Question> returning = Optional.empty();

  /**
   * @param parts what to ask about; empty for the whole design
   * @param each whether every question is asked by itself
   */
  InterviewAgenda(Session session, List<ReviewSection> parts, boolean each) {
    this.session = session;
    this.parts = List.copyOf(parts);
    this.each = each;
  }

  /** The open decisions that the asked parts need; those of the CAP gate always. */
  List<OpenDecision> open() {
    return session.review().open().stream().filter(this::isNeeded).toList();
  }

  private boolean isNeeded(OpenDecision decision) {
    return decision.isGate()
        || parts.isEmpty()
        || parts.stream()
            .anyMatch(section -> section.items().stream().anyMatch(decision.items()::contains));
  }

  /** What only recommendations wait for. */
  List<QuestionField> unanswered() {
    Set<String> decisions = open().stream().map(OpenDecision::path).collect(Collectors.toSet());
    List<QuestionField> fields = new ArrayList<>();
    for (Question question : questions()) {
      Map<String, String> given = new LinkedHashMap<>();
      for (QuestionField field : question.fields()) {
        session
            .answers()
            .declared()
            .text(field.path())
            .ifPresent(text -> given.put(field.path(), text));
        boolean waits =
            field.isNeeded()
                && !LAST.contains(question.topic())
                && question.applies(field, given)
                && field.paths().stream().noneMatch(decisions::contains);
        if (waits) {
          fields.add(field);
        }
      }
    }
    return fields;
  }

  /** The questions that are still to be put, in their order. */
  List<Question> questions() {
    return Questionnaire.open(session.review(), again::contains).stream()
        .filter(this::isAsked)
        .filter(question -> !left.contains(question.id()) && !isDone(question))
        .toList();
  }

  /** Whether it was answered, and only fields that may stay empty remain. */
  private boolean isDone(Question question) {
    return past.stream().anyMatch(it -> it.id().equals(question.id()))
        && question.fields().stream()
            .allMatch(field -> field.mayStayEmpty() && !again.contains(field.path()));
  }

  /** Of a part, what its rules wait for, and what its recommendations need. */
  private boolean isAsked(Question question) {
    if (question.topic().isAboutMap()) {
      return each;
    }
    if (parts.isEmpty() || question.gate()) {
      return true;
    }
    Set<String> needed = open().stream().map(OpenDecision::path).collect(Collectors.toSet());
    boolean waiting =
        question.fields().stream().flatMap(f -> f.paths().stream()).anyMatch(needed::contains);
    return waiting || (question.topic() != QuestionTopic.PLAN && question.topic().isFor(parts));
  }

  /** The question to put now, with what was answered to it before. */
  Optional<Question> next() {
    if (returning.isPresent()) {
      return returning.map(this::answered);
    }
    List<Question> open = questions();
    int room = Questionnaire.QUESTIONS_MAX - asked.size();
    List<Question> required = open.stream().filter(Question::gate).toList();
    // Questions about functions must not take the room of those that have to be answered.
    List<Question> alone =
        !each && !required.isEmpty() && required.size() >= room - 1 && !asked.isEmpty()
            ? required
            : open.stream().filter(question -> each || isAlone(question)).toList();
    return alone.stream()
        .filter(question -> each || room > 1 || asked.contains(question.id()))
        .findFirst()
        .map(question -> each ? question : new HarmlessProposals(session).of(question))
        .or(
            () ->
                each
                    ? Optional.empty()
                    : ProposedAnswersFile.of(session, this::questions, asked.isEmpty()))
        .filter(question -> !left.contains(question.id()))
        .or(
            () ->
                alone.stream()
                    .filter(unused -> room > 0)
                    .findFirst()
                    .map(new HarmlessProposals(session)::of))
        .filter(question -> each || room > 0 || asked.contains(question.id()))
        .map(this::answered);
  }

  private boolean isAlone(Question question) {
    return ALONE.contains(question.topic())
        || (question.topic() == QuestionTopic.EXPERIMENTS
            && (parts.contains(ReviewSection.PARTITION)
                || !question.consequences().today().isEmpty()))
        || question.fields().stream()
            .anyMatch(field -> field.paths().stream().anyMatch(again::contains))
        || question.fields().stream()
            .allMatch(field -> field.proposal().isEmpty() && field.safe().isEmpty());
  }

  /** The question with the answers that were given to it instead of the first proposals. */
  private Question answered(Question question) {
    List<QuestionField> fields = new ArrayList<>();
    for (QuestionField field : question.fields()) {
      if (excluding.contains(field.path()) && !field.choices().isEmpty()) {
        String strongest = field.choices().get(0).value();
        fields.add(
            field.proposing(Optional.of(new Proposal(strongest, "it excludes no other answer"))));
        continue;
      }
      String before = session.answers().answered().getOrDefault(field.path(), "");
      fields.add(
          before.isEmpty()
              ? field
              : field.proposing(Optional.of(new Proposal(before, "your earlier answer"))));
    }
    AnswerConsequences offer = question.consequences();
    int chosen =
        IntStream.range(0, offer.options().size())
            .filter(
                i ->
                    !offer.options().get(i).values().isEmpty()
                        && session
                            .answers()
                            .answered()
                            .entrySet()
                            .containsAll(offer.options().get(i).values().entrySet()))
            .boxed()
            // A stricter option has all the values of "keep", and more.
            .max(Comparator.comparingInt(i -> offer.options().get(i).values().size()))
            .orElse(offer.proposed());
    boolean isContradicted = fields.stream().anyMatch(field -> excluding.contains(field.path()));
    return question
        .with(fields)
        .with(
            new AnswerConsequences(
                offer.today(), isContradicted ? List.of() : offer.options(), chosen));
  }

  /** The functions for whose questions there is no room, each only once. */
  List<String> takeUnaskedFunctions() {
    return questions().stream()
        .filter(it -> !asked.contains(it.id()))
        .flatMap(it -> FunctionQuestions.functionOf(it).stream())
        .filter(unasked::add)
        .toList();
  }

  /** How many questions are ahead, as far as can be told. */
  int ahead(Question current) {
    Set<String> ids = new LinkedHashSet<>();
    ids.add(current.id());

    boolean more = false;
    for (Question question : questions()) {
      if (each || isAlone(question)) {
        ids.add(question.id());

      } else {
        more = true;
      }
    }
    return ids.size() + (more && current.topic() != QuestionTopic.PROPOSALS ? 1 : 0);
  }

  /** How many different questions were put. */
  int asked() {
    return asked.size();
  }

  /** Counts a question as put; gives its number. */
  int put(Question question) {
    asked.add(question.id());
    return List.copyOf(asked).indexOf(question.id()) + 1;
  }

  /** Does not put this question any more. */
  void leave(Question question) {
    left.add(question.id());
    returning = Optional.empty();
  }

  /** Remembers that a question was answered, so that a person can return to it. */
  void answeredNow(Question question) {
    returning = Optional.empty();
    past.removeIf(before -> before.id().equals(question.id()));
    past.push(question);
  }

  /** Whether there is no question to return to. */
  boolean isAtStart(Question current) {
    return past.stream().allMatch(before -> before.id().equals(current.id()));
  }

  /** Starts counting again, because a corrected map can bring other questions. */
  void restart() {
    asked.clear();
    unasked.clear();
    left.clear();
    returning = Optional.empty();
  }

  /** Puts the question about a function again, with the corrections of what it needs. */
  void repeat(Question current) {
    returning =
        FunctionQuestions.updated(current, session.review())
            .map(new HarmlessProposals(session)::of);
  }

  /** Puts the question before this one again. Every answer stays. */
  void back(Question current) {
    past.removeIf(before -> before.id().equals(current.id()));
    if (!past.isEmpty()) {
      Question before = past.pop();
      left.remove(before.id());
      returning = FunctionQuestions.updated(before, session.review()).or(() -> Optional.of(before));
    }
  }

  /** Takes over the answers of a session that was stopped; a person can return to them, too. */
  void resumed(List<Question> before) {
    Set<String> open =
        questions().stream().map(Question::id).collect(Collectors.toCollection(LinkedHashSet::new));
    for (Question question : before) {
      boolean isAnswered =
          question.fields().stream()
              .anyMatch(it -> session.answers().answered().containsKey(it.path()));
      boolean isClosed =
          !open.contains(question.id())
              || question.fields().stream().allMatch(QuestionField::mayStayEmpty);
      if (isAnswered && isAlone(question) && isClosed) {
        put(question);
        answeredNow(question);
      }
    }
  }

  /** Answers that exclude each other are not proposed again; the strongest choices always agree. */
  void exclude(Collection<String> paths) {
    excluding.addAll(paths);
  }

  /** Answers that are to be given again, though they were given. */
  void reopen(Collection<String> paths) {
    again.addAll(paths);
  }

  /** The same, if there is a question for any of them; says whether there is. */
  boolean isReopened(Collection<String> paths) {
    again.addAll(paths);
    boolean asked =
        questions().stream()
            .flatMap(question -> question.fields().stream())
            .flatMap(field -> field.paths().stream())
            .anyMatch(paths::contains);
    if (!asked) {
      again.removeAll(paths);
    }
    return asked;
  }

  /** This question was answered again. */
  void settle(Question question) {
    question.fields().forEach(field -> again.removeAll(field.paths()));
    question.fields().forEach(field -> excluding.removeAll(field.paths()));
  }

  boolean isReopen(String path) {
    return again.contains(path);
  }

  /** Whether nothing has to be answered again. */
  boolean isSettled() {
    return again.isEmpty();
  }
}
