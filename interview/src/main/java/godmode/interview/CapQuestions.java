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
  private static String stores(QuestionContext sheet, String data) {
    List<String> ids = sheet.context().storesOf(data).stream().map(Cluster::id).toList();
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
  private static String label(QuestionContext sheet, String data) {
    List<Cluster> stores = sheet.context().storesOf(data);
    return stores.size() == 1 ? stores.get(0).id() : data;
  }

  static List<Question> staleness(QuestionContext sheet) {
    List<QuestionField> fields = new ArrayList<>();
    List<Cluster> stores = new ArrayList<>();
    for (String data : sheet.context().classes()) {
      String path = path(Attributes.NORMAL_OPERATION_PRIORITY, data);
      if (sheet.isWanted(path)) {
        List<Cluster> holders = sheet.context().storesOf(data);
        stores.addAll(holders);
        String reads = sheet.context().of(data, Attributes.READS).orElse("any");
        fields.add(
            sheet
                .field(
                    path,
                    label(sheet, data) + " normally",
                    "In normal operation, what matters more for " + stores(sheet, data) + "?")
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
            sheet.question(
                "staleness",
                QuestionTopic.STALENESS,
                "In normal operation, what matters more: low latency or consistency?",
                List.of(),
                sheet.brief(stores),
                fields));
  }

  static List<Question> conflicts(QuestionContext sheet) {
    List<QuestionField> fields = new ArrayList<>();
    List<Cluster> stores = new ArrayList<>();
    for (String data : sheet.context().classes()) {
      String path = path(Attributes.CONFLICTS, data);
      if (sheet.isWanted(path)) {
        List<Cluster> holders = sheet.context().storesOf(data);
        stores.addAll(holders);
        DataClassFailureRisk risk = sheet.risk(data);
        fields.add(
            sheet
                .field(
                    path,
                    label(sheet, data) + " conflicts",
                    "If two users change the same item in "
                        + stores(sheet, data)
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
            sheet.question(
                "conflicts",
                QuestionTopic.CONFLICTS,
                "Both sides of a partition accept writes to "
                    + names
                    + ". How are conflicts resolved?",
                List.of("merge", "home-region", "last-writer"),
                sheet.brief(stores),
                fields));
  }
}
