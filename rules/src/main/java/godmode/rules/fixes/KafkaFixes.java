package godmode.rules.fixes;

import godmode.core.catalog.VersionRange;
import godmode.core.design.Cluster;
import godmode.core.design.MessageChannel;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.review.Fix;
import java.util.ArrayList;
import java.util.List;

/** Changes to the replication of Kafka. Topics keep the replicas that they were created with. */
public final class KafkaFixes {
  /** Versions whose new clusters have eligible leader replicas (KIP-966). */
  public static final VersionRange ELIGIBLE_LEADERS = VersionRange.of(">=4.1");

  private static final String REASSIGN =
      "Add replicas to existing topics with kafka-reassign-partitions.sh; a new replication factor"
          + " applies only to new topics.";
  private static final String CLEAN_ELECTIONS =
      "Set unclean.leader.election.enable=false first; with a lower minimum, an unclean election"
          + " loses acknowledged records.";

  private KafkaFixes() {}

  /** Lowers min.insync.replicas of a broker or of one of its topics. */
  public static Fix lowerMinimum(
      RuleSubject owner, Cluster broker, Fact<Integer> minimum, int value) {
    List<String> steps = new ArrayList<>();
    if (broker.fact(Attributes.UNCLEAN_LEADER_ELECTION).value().orElse(false)) {
      steps.add(CLEAN_ELECTIONS);
    }
    steps.add(alterMinimum(owner, value));
    String where = owner instanceof MessageChannel ? " on the topic " + owner.id() : "";
    return Fix.needsSteps("Set " + minimumKey(minimum) + "=" + value + where + ".", steps)
        .changing(minimum, value);
  }

  /** Raises min.insync.replicas of a broker to 2, for which its topics need 3 replicas. */
  public static Fix raiseMinimum(Cluster broker, Fact<Integer> minimum, int copies, String where) {
    String setting = minimumKey(minimum) + "=2" + where + ".";
    boolean eligibleLeaders =
        broker
            .fact(Attributes.VERSION)
            .value()
            .filter(VersionRange::isVersion)
            .filter(ELIGIBLE_LEADERS::includes)
            .isPresent();
    String caveat =
        eligibleLeaders
            ? ""
            : " Before Kafka 4.1, records are still lost if the last in-sync replica returns with"
                + " an empty disk.";
    return Fix.needsSteps(
            (copies > 2 ? "Set " : "Use 3 replicas on 3 brokers, and set ") + setting + caveat,
            "Give every topic 3 replicas with kafka-reassign-partitions.sh, including the internal"
                + " ones; with fewer, restarting a broker blocks acks=all writes.",
            alterMinimum(broker, 2))
        .changing(minimum, 2);
  }

  /** Gives topics 3 replicas, of which a write needs 2. */
  public static Fix threeReplicas(RuleSubject owner, Cluster broker, int minimum) {
    List<String> steps = new ArrayList<>();
    if (broker.fact(Attributes.MEMBERS).value().orElse(0) < 3) {
      steps.add("Make sure that 3 brokers run; with fewer, no such topic can be created.");
    }
    steps.add(REASSIGN);
    if (minimum != 2) {
      steps.add(alterMinimum(owner, 2));
    }
    Fix fix =
        Fix.needsSteps("Use a replication factor of 3 with min.insync.replicas=2.", steps)
            .changing(owner.fact(Attributes.REPLICATION_FACTOR), 3);
    return minimum == 2 ? fix : fix.changing(owner.fact(Attributes.MIN_INSYNC_REPLICAS), 2);
  }

  /** Raises a replication factor to a value that the brokers can hold. */
  public static Fix raiseFactor(String key, List<Fact<Integer>> factors, int value) {
    Fix fix = Fix.needsSteps("Set " + key + " to " + value + ".", REASSIGN);
    for (Fact<Integer> factor : factors) {
      fix = fix.changing(factor, value);
    }
    return fix;
  }

  private static String minimumKey(Fact<Integer> minimum) {
    return minimum.key().orElse("min.insync.replicas");
  }

  /** A cluster with eligible leader replicas copies the first value into its dynamic settings. */
  private static String alterMinimum(RuleSubject owner, int value) {
    String entity =
        owner instanceof MessageChannel
            ? "topics --entity-name " + owner.id()
            : "brokers --entity-default";
    return "Run 'kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type "
        + entity
        + " --add-config min.insync.replicas="
        + value
        + (owner instanceof MessageChannel
            ? "', unless an operator manages the topic."
            : "'; since Kafka 4.1 the value stored in the cluster overrides the file.");
  }
}
