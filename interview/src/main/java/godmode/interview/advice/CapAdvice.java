package godmode.interview.advice;

import godmode.core.design.BusinessOperation;
import godmode.core.design.Cluster;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.PartitionChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the answers of the CAP gate mean for each class of data. */
final class CapAdvice {
  static final List<String> NAMES = List.of("one-copy", "invariant", "latest", "bounded");

  private static final String STALE = "stale-at-most ";
  private static final String BREWER =
      "Brewer, CAP Twelve Years Later: How the Rules Have Changed, IEEE Computer 45(2), 2012";

  private CapAdvice() {}

  static List<Recommendation> of(DecisionContext it) {
    List<Recommendation> rows = new ArrayList<>();
    for (String data : it.classes()) {
      PartitionChoice partition = it.of(data, Attributes.PARTITION).orElse(null);
      String reads = it.of(data, Attributes.READS).orElse("");
      if (partition == PartitionChoice.SINGLE_COPY) {
        rows.add(oneCopy(it, data));
      } else if (partition == PartitionChoice.REFUSE && hasReplicas(it, data)) {
        refusing(it, data, reads).ifPresent(rows::add);
      }
    }
    return rows;
  }

  /** Advice about leaders and quorums is for data of which there may be replicas. */
  private static boolean hasReplicas(DecisionContext it, String data) {
    return it.storesOf(data).stream().anyMatch(it::mayBePartitioned);
  }

  private static Optional<Recommendation> refusing(DecisionContext it, String data, String reads) {
    List<String> invariants =
        it.operations().stream()
            .filter(operation -> operation.dataClass().equals(data))
            .filter(CapAdvice::isInvariant)
            .map(BusinessOperation::id)
            .toList();
    if (reads.equals("latest") && !invariants.isEmpty()) {
      return Optional.of(invariant(it, data, invariants));
    }
    if (reads.equals("latest")) {
      return choosesReplica(it, data) ? Optional.of(latest(it, data)) : Optional.empty();
    }
    return reads.startsWith(STALE)
        ? Optional.of(bounded(it, data, reads.substring(STALE.length())))
        : Optional.empty();
  }

  /** Consumers of a broker and clients of an object store do not choose the replica they read. */
  private static boolean choosesReplica(DecisionContext it, String data) {
    return it.storesOf(data).stream()
        .map(Cluster::type)
        .anyMatch(type -> type != ComponentType.BROKER && type != ComponentType.OBJECT_STORE);
  }

  private static boolean isInvariant(BusinessOperation operation) {
    return operation
        .fact(Attributes.CONSISTENCY)
        .value()
        .filter(level -> level.equals("linearizable") || level.equals("sequential"))
        .isPresent();
  }

  private static String stores(DecisionContext it, String data) {
    return it.storesOf(data).stream().map(Cluster::id).collect(Collectors.joining(", "));
  }

  private static Recommendation oneCopy(DecisionContext it, String data) {
    String rto =
        it.text("data", data, "rto").map(time -> " (restored within " + time + ")").orElse("");
    return RecommendationBuilder.of("one-copy", "replication", data)
        .choose("run one server for %s, with backups and tested restores%s", stores(it, data), rto)
        .because(
            "With one member there are no replicas that could disagree. The price is downtime until"
                + " it is restored, and the writes since the last backup.")
        .not(
            "a second server for high availability",
            "two servers cannot tell a failed peer from a network partition")
        .sources("single-copy", "even-membership", BREWER);
  }

  private static Recommendation invariant(
      DecisionContext it, String data, List<String> operations) {
    return RecommendationBuilder.of("invariant", "consistency", data)
        .choose(
            "run %s through the leader or a quorum of %s (R + W > N)",
            String.join(", ", operations), stores(it, data))
        .because(
            "%s must not act on old data. Only a store that rejects requests on the minority side"
                + " of a partition and is accessed through its leader or overlapping quorums can"
                + " guarantee that.",
            String.join(", ", operations))
        .not("a cache or an AP registry as the source of truth", "it may return old data")
        .not("reads or writes of one replica (ONE)", "a read can miss the latest write")
        .sources(
            "unstated-trade-off",
            "disjoint-quorums",
            "Herlihy and Wing, Linearizability: A Correctness Condition for Concurrent Objects,"
                + " ACM TOPLAS 12(3), 1990");
  }

  private static Recommendation latest(DecisionContext it, String data) {
    return RecommendationBuilder.of("latest", "consistency", data)
        .choose("read %s from the leader or a quorum, never from a cache", stores(it, data))
        .because(
            "Every read of %s must return the latest acknowledged write. A replica or a cache may"
                + " lack it.",
            data)
        .not("reads from replicas", "a replica answers before it has caught up")
        .not("a cache with a time to live", "it may return old data until the entry expires")
        .sources("unstated-consistency", "disjoint-quorums", BREWER);
  }

  private static Recommendation bounded(DecisionContext it, String data, String bound) {
    return RecommendationBuilder.of("bounded", "consistency", data)
        .choose("read %s from replicas with less than %s lag", stores(it, data), bound)
        .because(
            "Reads of %s may be %s old, so replicas can answer them, as long as their lag is"
                + " monitored and a replica that lags more is removed.",
            data, bound)
        .not("replica reads without a limit", "replication lag has no upper bound")
        .not("leader reads only", "they limit throughput without need")
        .sources(
            "unstated-consistency",
            "Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums,"
                + " VLDB 2012");
  }
}
