package godmode.interview;

import godmode.core.design.DesignRecordKey;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attributes;
import godmode.core.review.SupportingFact;
import godmode.core.vocabulary.LockPurpose;
import godmode.interview.QuestionField.Condition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks what locks protect, and what happens with two leaders. */
final class LockQuestions {
  private LockQuestions() {}

  private static String path(MutualExclusionGuard guard, String field) {
    return guard.kind().section() + "." + DesignRecordKey.key(guard.id()) + "." + field;
  }

  static List<Question> locks(QuestionContext context) {
    List<QuestionField> fields = new ArrayList<>();
    List<MutualExclusionGuard> asked = new ArrayList<>();
    for (MutualExclusionGuard lock : context.context().guards(MutualExclusionKind.LOCK)) {
      int before = fields.size();
      lock(context, lock, fields);
      if (fields.size() > before) {
        asked.add(lock);
      }
    }
    return fields.isEmpty()
        ? List.of()
        : List.of(
            context.question(
                "locks",
                QuestionTopic.LOCKS,
                "What happens if two processes hold " + names(asked) + " at once?",
                List.of("efficiency-lock", "fenced-lock", "invariant-in-store"),
                seen(asked),
                fields));
  }

  private static String names(List<MutualExclusionGuard> guards) {
    return guards.stream()
        .map(MutualExclusionGuard::id)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static List<SupportingFact> seen(List<MutualExclusionGuard> guards) {
    Set<SupportingFact> seen = new LinkedHashSet<>();
    for (MutualExclusionGuard guard : guards) {
      QuestionContext.grounds(guard.id(), guard.facts().get(Attributes.MECHANISM), seen);
      QuestionContext.grounds(guard.id(), guard.facts().get(Attributes.FENCING_TOKEN), seen);
    }
    return List.copyOf(seen);
  }

  private static void lock(
      QuestionContext context, MutualExclusionGuard lock, List<QuestionField> fields) {
    String purpose = path(lock, "purpose");
    String resource = path(lock, "resource");
    boolean correct =
        lock.fact(Attributes.PURPOSE).value().filter(LockPurpose.CORRECTNESS::equals).isPresent();
    boolean asksPurpose = context.isWanted(purpose);
    boolean asksResource = context.isMissing(resource) && (correct || asksPurpose);
    if (asksPurpose) {
      fields.add(
          context
              .field(
                  purpose,
                  lock.id(),
                  "If two processes hold " + lock.id() + " at once, what is the damage?")
              .of(AnswerChoices.PURPOSE)
              .safe("correctness")
              .make());
    }
    if (asksResource) {
      QuestionContext.Draft draft =
          context
              .field(
                  resource,
                  lock.id() + " store",
                  "Can the store behind "
                      + lock.id()
                      + " reject writes with an outdated fencing token?")
              .of(AnswerChoices.RESOURCE)
              .safe("cannot-check");
      fields.add((asksPurpose ? draft.when(purpose, "correctness") : draft).make());
    }
    token(
        context, lock, asksResource ? new Condition(resource, List.of("can-check")) : null, fields);
  }

  /**
   * The number that fences, and who checks it.
   *
   * @param condition when the screen asks for them before a rule does
   */
  private static void token(
      QuestionContext context,
      MutualExclusionGuard guard,
      @Nullable Condition condition,
      List<QuestionField> fields) {
    String token = path(guard, "fencing.token");
    String checker = path(guard, "fencing.checked-by");
    if (context.isWanted(token) || (condition != null && isUnknown(guard, context, token))) {
      QuestionContext.Draft draft =
          context
              .field(
                  token,
                  guard.id() + " token",
                  Attributes.FENCING_TOKEN.question().replace("%s", guard.id()))
              .like("the revision of the lock key, or none")
              .propose(token(guard))
              .safe("none");
      fields.add(condition == null ? draft.make() : draft.when(condition).make());
    }
    if (context.isWanted(checker) || (condition != null && context.isMissing(checker))) {
      QuestionContext.Draft draft =
          context
              .field(
                  checker,
                  guard.id() + " checked by",
                  Attributes.FENCING_CHECKED_BY.question().replace("%s", guard.id()))
              .like("orders-db, or nothing")
              .safe("nothing");
      fields.add(condition == null ? draft.make() : draft.when(condition).make());
    }
  }

  private static boolean isUnknown(
      MutualExclusionGuard guard, QuestionContext context, String token) {
    return context.isMissing(token) && guard.fact(Attributes.FENCING_TOKEN).value().isEmpty();
  }

  static List<Question> leaders(QuestionContext context) {
    List<QuestionField> fields = new ArrayList<>();
    List<MutualExclusionGuard> asked = new ArrayList<>();
    for (MutualExclusionGuard leader : context.context().guards(MutualExclusionKind.LEADER)) {
      int before = fields.size();
      String two = path(leader, "two-at-once");
      if (context.isMissing(two)) {
        fields.add(
            context
                .field(
                    two,
                    leader.id(),
                    "What happens if two leaders of " + leader.id() + " are active for 30 s?")
                .of(AnswerChoices.TWO_LEADERS)
                .safe("corruption")
                .make());
      }
      boolean asksTwo = context.isMissing(two);
      token(context, leader, asksTwo ? new Condition(two, List.of("corruption")) : null, fields);
      if (fields.size() > before) {
        asked.add(leader);
      }
    }
    return fields.isEmpty()
        ? List.of()
        : List.of(
            context.question(
                "leaders",
                QuestionTopic.LEADERS,
                "What happens if two leaders of " + names(asked) + " are active for 30 s?",
                List.of("fenced-leader", "plain-leader", "clocks"),
                seen(asked),
                fields));
  }

  /** The fencing token that the product behind a lock provides. */
  private static Optional<Question.Proposal> token(MutualExclusionGuard guard) {
    return guard
        .technology()
        .flatMap(
            product ->
                product
                    .fencing()
                    .map(
                        fencing ->
                            !fencing.hasToken()
                                ? new Question.Proposal(
                                    "none", product.name() + " provides no fencing token")
                                : new Question.Proposal(
                                    fencing.token(), product.name() + " provides it")));
  }
}
