package godmode.interview;

import godmode.core.design.Cluster;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.PartitionChoice;
import godmode.interview.Question.Proposal;
import godmode.interview.QuestionField.Role;
import godmode.interview.advice.DecisionTable;
import godmode.interview.advice.Recommendation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks the remaining decisions on one screen, with proposals from the answers and the catalog. */
final class PartitionPlanQuestions {
  private PartitionPlanQuestions() {}

  /** Whether the plan says what is at this path. */
  static boolean covers(String path) {
    return path.startsWith("consensus.")
        || path.startsWith("partition-plan.")
        || path.equals(Attributes.SHARDING_STRATEGY.record())
        || path.matches("stores\\..*\\.replication\\.style");
  }

  static List<Question> plan(QuestionContext context) {
    PartitionPlanProposals draft = new PartitionPlanProposals(context.stores());
    List<QuestionField> fields = new ArrayList<>();
    consensus(context, draft, fields);
    for (Cluster store : context.context().clusters()) {
      String style = DesignRecordKey.of(Attributes.REPLICATION_STYLE.record(), store.id());
      if (context.isWanted(style)) {
        fields.add(
            context
                .field(style, store.id() + " replication", "How is " + store.id() + " replicated?")
                .of(AnswerChoices.REPLICATION_STYLE)
                .propose(
                    draft
                        .style(store.id())
                        .map(
                            it ->
                                new Proposal(it, "that is how " + store.product() + " replicates")))
                .safe(draft.style(store.id()).orElse("single-leader"))
                .make());
      }
    }
    sharding(context, fields);
    text(
        context,
        fields,
        Attributes.PARTITION_DETECTION.record(),
        "partition detection",
        "How is a partition detected, and how fast?",
        draft.detection());
    text(
        context,
        fields,
        Attributes.PARTITION_DURING.record(),
        "during a partition",
        "What does each side do during a partition?",
        draft.during());
    text(
        context,
        fields,
        Attributes.PARTITION_HEALING.record(),
        "healing",
        "How do the sides reconnect?",
        draft.healing());
    text(
        context,
        fields,
        Attributes.PARTITION_AFTER.record(),
        "after a partition",
        "How are differences found and reconciled?",
        draft.after(
            store ->
                store
                    .fact(Attributes.PARTITION)
                    .value()
                    .equals(Optional.of(PartitionChoice.SERVE))));
    if (fields.isEmpty()) {
      return List.of();
    }
    List<Recommendation> advice =
        DecisionTable.of(context.context()).stream()
            .filter(
                known -> context.isMissing(DesignRecordKey.of("choices.*.chosen", known.name())))
            .toList();
    fields.addAll(advice.stream().map(known -> choice(context, known)).toList());
    return List.of(
        new Question(
            "plan",
            QuestionTopic.PLAN,
            "Do you accept these proposals for the rest of the design?",
            context.rules(fields),
            List.of(),
            List.of(),
            fields,
            advice));
  }

  private static QuestionField choice(QuestionContext context, Recommendation known) {
    return context
        .field(
            DesignRecordKey.of("choices.*.chosen", known.name()),
            known.topic() + " " + known.subject(),
            "What will you do instead?")
        .propose(new Proposal(known.choice(), known.because()))
        .role(Role.CHOICE)
        .make();
  }

  private static void consensus(
      QuestionContext context, PartitionPlanProposals draft, List<QuestionField> fields) {
    String protocol = Attributes.CONSENSUS_PROTOCOL.record();
    if (context.isWanted(protocol)) {
      fields.add(
          context
              .field(protocol, "consensus", "Which consensus protocol does the system rely on?")
              .of(AnswerChoices.CONSENSUS_PROTOCOL)
              .propose(draft.protocol())
              .safe(draft.protocol().map(Proposal::value).orElse("none"))
              .make());
    }
    text(
        context,
        fields,
        Attributes.CONSENSUS_BECAUSE.record(),
        "reason for the protocol",
        "Why this protocol?",
        draft.protocol().map(Proposal::because).orElse("no store runs a consensus protocol"));
  }

  private static void sharding(QuestionContext context, List<QuestionField> fields) {
    String strategy = Attributes.SHARDING_STRATEGY.record();
    if (context.isWanted(strategy)) {
      fields.add(
          context
              .field(strategy, "sharding", "How is the data sharded?")
              .of(AnswerChoices.SHARDING_STRATEGY)
              .propose(new Proposal("none", "one server per store is enough"))
              .safe("none")
              .make());
    }
  }

  private static void text(
      QuestionContext context,
      List<QuestionField> fields,
      String path,
      String label,
      String question,
      String drafted) {
    if (context.isWanted(path)) {
      fields.add(
          context
              .field(path, label, question)
              .propose(new Proposal(drafted, "drafted from the failure analysis"))
              .safe(drafted)
              .make());
    }
  }
}
