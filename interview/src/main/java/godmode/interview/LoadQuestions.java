package godmode.interview;

import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.ConflictStrategy;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField.Role;
import java.util.ArrayList;
import java.util.List;

/** Asks about data volume, the shard key and clock accuracy. */
final class LoadQuestions {
  private static final String SIZE = "load.size";
  private static final String CLOCKS = "clocks.synchronised";

  private LoadQuestions() {}

  static List<Question> load(QuestionContext context) {
    boolean sharded = context.context().text(Attributes.SHARDING_STRATEGY.record()).isPresent();
    if (!context.isMissing(SIZE) || sharded || context.context().classes().isEmpty()) {
      return List.of();
    }
    List<QuestionField> fields = new ArrayList<>();
    fields.add(
        context
            .field(
                SIZE, "expected load", "Is one server per store, plus replicas, enough for years?")
            .of(AnswerChoices.LOAD)
            .propose(new Proposal("small", "the repository configures no sharding"))
            .safe("small")
            .make());
    number(context, fields, "load.peak-reads", "reads/s at peak", "20000");
    number(context, fields, "load.peak-writes", "writes/s at peak", "3000");
    number(context, fields, "load.item-size", "item size", "2kB");
    number(context, fields, "system.volume", "data in three years", "2TB");
    number(context, fields, "load.largest-key-share", "share of the largest key", "5%");
    return List.of(
        context.question(
            "load",
            QuestionTopic.LOAD,
            "What load do you expect at peak, and in three years?",
            List.of("no-sharding"),
            List.of(),
            fields));
  }

  private static void number(
      QuestionContext context,
      List<QuestionField> fields,
      String path,
      String label,
      String example) {
    if (context.isMissing(path)) {
      fields.add(
          context
              .field(path, label, "How much: " + label + "?")
              .like(example)
              .when(SIZE, "large")
              .role(Role.OPTIONAL)
              .make());
    }
  }

  static List<Question> sharding(QuestionContext context) {
    String strategy = Attributes.SHARDING_STRATEGY.record();
    String key = Attributes.SHARDING_KEY.record();
    boolean large = context.context().text(SIZE).filter("large"::equals).isPresent();
    List<QuestionField> fields = new ArrayList<>();
    if (context.isWanted(strategy) && large) {
      fields.add(
          context
              .field(strategy, "strategy", "How is the data sharded?")
              .of(AnswerChoices.SHARDING_STRATEGY)
              .propose(new Proposal("hash", "it distributes keys evenly, in any order"))
              .safe("none")
              .make());
      key(context, fields, key, strategy);
    } else if (context.isWanted(key)) {
      key(context, fields, key, "");
    }
    return fields.isEmpty()
        ? List.of()
        : List.of(
            context.question(
                "sharding",
                QuestionTopic.SHARDING,
                "Which attribute appears in nearly every request?",
                List.of("monotonic-key", "skewed-key"),
                List.of(),
                fields));
  }

  private static void key(
      QuestionContext context, List<QuestionField> fields, String key, String strategy) {
    List<QuestionContext.Draft> drafts =
        List.of(
            context.field(key, "key", "Which attribute is the shard key?").like("customer id"),
            context
                .field(
                    "sharding.key-values",
                    "its values",
                    "How many distinct values does the key have?")
                .of(AnswerChoices.KEY_VALUES)
                .safe("few"),
            context
                .field("sharding.key-order", "new values", "How are new values distributed?")
                .of(AnswerChoices.KEY_ORDER)
                .safe("monotonic"));
    for (QuestionContext.Draft draft : drafts) {
      fields.add(
          (strategy.isEmpty()
                  ? draft
                  : draft.when(
                      strategy, "hash", "range", "consistent-hashing", "geographic", "directory"))
              .make());
    }
  }

  static List<Question> clocks(QuestionContext context) {
    boolean lastWriter =
        context.context().classes().stream()
            .anyMatch(
                data ->
                    context
                        .context()
                        .of(data, Attributes.CONFLICTS)
                        .filter(ConflictStrategy.LAST_WRITER_WINS::equals)
                        .isPresent());
    boolean leases = !context.context().guards(MutualExclusionKind.LEADER).isEmpty();
    if (!context.isMissing(CLOCKS) || (!lastWriter && !leases)) {
      return List.of();
    }
    List<QuestionField> fields = new ArrayList<>();
    fields.add(
        context
            .field(CLOCKS, "clocks", "Are the clocks synchronized and monitored?")
            .of(AnswerChoices.CLOCKS)
            .safe("unknown")
            .make());
    fields.add(
        context
            .field("clocks.bound", "bound", "What is the maximum clock skew?")
            .like("10ms")
            .when(CLOCKS, "monitored")
            .role(Role.OPTIONAL)
            .make());
    String why = lastWriter ? "Last-writer-wins" : "A leader's lease";
    return List.of(
        context.question(
            "clocks",
            QuestionTopic.CLOCKS,
            why + " depends on clocks. Are they synchronized and monitored?",
            List.of("clocks", "last-writer"),
            List.of(),
            fields));
  }
}
