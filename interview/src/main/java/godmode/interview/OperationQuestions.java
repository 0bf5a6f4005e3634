package godmode.interview;

import godmode.core.design.BusinessOperation;
import godmode.core.design.DesignRecordKey;
import godmode.core.requirement.ConsistencyRequirement;
import godmode.core.vocabulary.SharedPhrases;
import godmode.interview.OperationsFoundInCode.Found;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which operations matter, and what each of them needs. */
final class OperationQuestions {
  private static final int LISTED_MAX = 40;

  /** Each marked operation costs the person one more answer. */
  private static final int PROPOSED_MAX = 3;

  private static final String WHY = "cost money or risk safety if they run twice or concurrently";

  private OperationQuestions() {}

  /** The operations of the code to choose from. */
  static List<Question> operations(QuestionContext context) {
    if (!context.isWanted("operations")) {
      return List.of();
    }
    List<Found> found =
        OperationsFoundInCode.of(context.context()).stream().limit(LISTED_MAX).toList();
    QuestionField field = found.isEmpty() ? freeText(context) : checklist(context, found);
    return List.of(
        context.question(
            "operations",
            QuestionTopic.OPERATIONS,
            field.sentence(),
            List.of("invariant"),
            found.stream().map(Found::ground).distinct().toList(),
            List.of(field)));
  }

  static QuestionField freeText(QuestionContext context) {
    return context
        .field("operations", "operations", "Which operations " + WHY + "?")
        .like("reserve-stock on orders, charge-card")
        .role(Role.OPTIONAL)
        .make();
  }

  private static QuestionField checklist(QuestionContext context, List<Found> found) {
    String costly =
        found.stream()
            .filter(Found::isCostly)
            .limit(PROPOSED_MAX)
            .map(Found::item)
            .collect(Collectors.joining(", "));
    return context
        .field("operations", "operations", "Which of these " + WHY + "?")
        .like("reserve-stock on orders, charge-card")
        .of(found.stream().map(it -> new AnswerChoice(it.item(), it.label())).toList())
        .propose(
            Optional.of(costly)
                .filter(it -> !it.isEmpty())
                .map(it -> new Proposal(it, "their names suggest it")))
        .safe(costly)
        .role(Role.SEVERAL)
        .make();
  }

  /** Whether the record takes it as the name of an operation. */
  static boolean isName(String text) {
    return text.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._/-]*");
  }

  /** What a service is about, by its name. */
  static String noun(String service) {
    String noun = service.replaceAll("(?i)[-_.]?(micro)?(service|svc|api|server|app)$", "");
    noun = noun.replaceAll("(?i)^(ts|svc|app|ms)[-_.]", "");
    return noun.isBlank() ? service : noun;
  }

  /** What a retry does, and which consistency each needs where its data has replicas. */
  static List<Question> levels(QuestionContext context) {
    List<BusinessOperation> open =
        context.context().operations().stream()
            .filter(it -> context.isWanted(path(it, ".consistency")) || isNew(context, it))
            .toList();
    List<QuestionField> fields = new ArrayList<>();
    for (BusinessOperation operation : open) {
      if (context.isWanted(path(operation, ".consistency"))) {
        fields.add(consistency(context, operation));
      }
      if (context.isMissing(path(operation, ".duplicates"))) {
        fields.add(duplicates(context, operation));
      }
    }
    if (fields.isEmpty()) {
      return List.of();
    }
    List<String> names = open.stream().map(BusinessOperation::id).toList();
    return List.of(
        context.question(
            "consistency",
            QuestionTopic.CONSISTENCY,
            fields.size() == 1
                ? fields.get(0).sentence()
                : "What "
                    + (open.size() == 1 ? "does " : "do ")
                    + SharedPhrases.some(names, 3)
                    + " need?",
            List.of("invariant"),
            OperationsFoundInCode.of(context.context()).stream()
                .filter(it -> names.contains(it.name()))
                .map(Found::ground)
                .toList(),
            fields));
  }

  /** Whether it was named in this session. */
  private static boolean isNew(QuestionContext context, BusinessOperation operation) {
    return Stream.of("", ".data", ".consistency")
        .anyMatch(it -> context.isFresh(path(operation, it)));
  }

  private static String path(BusinessOperation operation, String field) {
    return DesignRecordKey.of("operations.*" + field, operation.id());
  }

  private static QuestionField consistency(QuestionContext context, BusinessOperation operation) {
    String name = operation.id();
    Optional<Proposal> ofData =
        context
            .context()
            .text("data", operation.dataClass(), "reads")
            .map(
                reads ->
                    new Proposal(
                        ConsistencyRequirement.level(reads),
                        "it follows from the reads of its data"));
    return context
        .field(path(operation, ".consistency"), name, "Which consistency does " + name + " need?")
        .of(AnswerChoices.CONSISTENCY)
        .propose(ofData.orElseGet(() -> weakest(context)))
        .safe(ofData.map(Proposal::value).orElse("linearizable"))
        .make();
  }

  /** For an operation whose data is not known: it can rely only on what all data provides. */
  private static Proposal weakest(QuestionContext context) {
    boolean stale =
        context.context().classes().stream()
            .filter(data -> !context.risk(data).isCache())
            .flatMap(data -> context.context().text("data", data, "reads").stream())
            .anyMatch(reads -> !reads.equals("latest"));
    return stale
        ? new Proposal("eventual", "some data may be read stale")
        : new Proposal("linearizable", "no data may be read stale");
  }

  /** Nothing is proposed: only a person knows whether the code handles duplicates. */
  private static QuestionField duplicates(QuestionContext context, BusinessOperation operation) {
    String name = operation.id();
    return context
        .field(
            path(operation, ".duplicates"),
            name + " twice",
            "Retries and redeliveries can run " + name + " twice. What prevents a second effect?")
        .of(AnswerChoices.REPEATED)
        .safe("not-handled")
        .role(Role.OPTIONAL)
        .make();
  }
}
