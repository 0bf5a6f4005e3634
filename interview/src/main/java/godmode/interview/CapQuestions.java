package godmode.interview;

import godmode.core.design.Cluster;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.interview.Question.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What follows from the CAP choice: the trade-off in normal operation, and conflict resolution. */
final class CapQuestions {

  private CapQuestions() {}

  static String path(Attribute<?> attribute, String data) {
    return DesignRecordKey.of(attribute.record(), data);
  }

  /** The stores by name; where one answer covers several, with the class of data. */
  private static String stores(QuestionContext context, String data) {
    List<String> ids = context.context().storesOf(data).stream().map(Cluster::id).toList();
    int more = ids.size() - 3;
    if (ids.size() < 2) {
      return ids.isEmpty() ? data : ids.get(0);
    }
    return (more > 1
            ? String.join(", ", ids.subList(0, 3)) + " and " + more + " more"
            : String.join(", ", ids))
        + " ("
        + data
        + ")";
  }

  /** Short enough for a form: the store, or the class of data of several. */
  private static String label(QuestionContext context, String data) {
    List<Cluster> stores = context.context().storesOf(data);
    return stores.size() == 1 ? stores.get(0).id() : data;
  }

  static List<Question> staleness(QuestionContext context) {
    List<QuestionField> fields = new ArrayList<>();
    List<Cluster> stores = new ArrayList<>();
    for (String data : context.context().classes()) {
      String path = path(Attributes.ELSE, data);
      if (context.isWanted(path)) {
        List<Cluster> holders = context.context().storesOf(data);
        stores.addAll(holders);
        String reads = context.context().of(data, Attributes.READS).orElse("any");
        fields.add(
            context
                .field(
                    path,
                    label(context, data) + " normally",
                    "In normal operation, what matters more for " + stores(context, data) + "?")
                .of(AnswerChoices.ELSE)
                .propose(
                    reads.equals("latest")
                        ? Optional.of(
                            new Proposal("consistency", "every read returns the latest write"))
                        : Optional.of(new Proposal("latency", "its reads may return older data")))
                .safe("consistency")
                .make());
      }
    }
    return fields.isEmpty()
        ? List.of()
        : List.of(
            context.question(
                "staleness",
                QuestionTopic.STALENESS,
                "In normal operation, what matters more: low latency or consistency?",
                List.of(),
                context.brief(stores),
                fields));
  }

  static List<Question> conflicts(QuestionContext context) {
    List<QuestionField> fields = new ArrayList<>();
    List<Cluster> stores = new ArrayList<>();
    for (String data : context.context().classes()) {
      String path = path(Attributes.CONFLICTS, data);
      if (context.isWanted(path)) {
        List<Cluster> holders = context.context().storesOf(data);
        stores.addAll(holders);
        DataClassFailureRisk risk = context.risk(data);
        fields.add(
            context
                .field(
                    path,
                    label(context, data) + " conflicts",
                    "If two users change the same item in "
                        + stores(context, data)
                        + " on different sides, which change wins?")
                .of(AnswerChoices.CONFLICTS)
                .propose(
                    Optional.of(
                            new Proposal(
                                "last-writer-wins",
                                "it needs no code, but drops one of the writes"))
                        .filter(unused -> risk.isCache() || risk.isLeaderless()))
                .safe("home-region")
                .make());
      }
    }
    String names = stores.stream().map(Cluster::id).collect(Collectors.joining(", "));
    return fields.isEmpty()
        ? List.of()
        : List.of(
            context.question(
                "conflicts",
                QuestionTopic.CONFLICTS,
                "Both sides of a partition accept writes to "
                    + names
                    + ". How are conflicts resolved?",
                List.of("merge", "home-region", "last-writer"),
                context.brief(stores),
                fields));
  }
}
