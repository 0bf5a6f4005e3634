package godmode.templates;

import godmode.core.report.ReviewSection;
import godmode.core.review.Review;
import godmode.interview.advice.DecisionContext;
import godmode.interview.advice.DecisionTable;
import godmode.interview.advice.Recommendation;
import java.util.List;

/** The recommendations that follow from a repository and its decisions. */
public final class Recommendations {
  private Recommendations() {}

  /**
   * In the order of the decision table.
   *
   * @param parts which parts of the design they are for; empty for all
   */
  public static List<Recommendation> of(Review review, List<ReviewSection> parts) {
    return DecisionTable.of(new DecisionContext(review.designs(), review.declared())).stream()
        .filter(it -> parts.isEmpty() || parts.stream().anyMatch(part -> isFor(it, part)))
        .toList();
  }

  private static boolean isFor(Recommendation it, ReviewSection part) {
    return switch (part) {
      case CAP -> List.of("replication", "consistency").contains(it.topic());
      case CONSENSUS -> it.topic().equals("placement");
      case LOCK -> it.topic().equals("locks");
      case SHARD -> it.topic().equals("sharding");
      case CONSISTENCY ->
          List.of("conflicts", "transactions", "messages", "order", "clocks").contains(it.topic());
      case LEADER -> it.topic().equals("leaders");
      case PARTITION -> List.of("placement", "durability", "resilience").contains(it.topic());
      case TOPOLOGY, FAILURES, VALIDATE -> false;
    };
  }
}
