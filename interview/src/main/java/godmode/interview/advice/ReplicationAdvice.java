package godmode.interview.advice;

import godmode.core.design.Cluster;
import godmode.core.design.QuantityWithUnitParser;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.FailoverMode;
import godmode.core.vocabulary.PartitionChoice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Recommends the number of replicas, their placement and the replication mode. */
final class ReplicationAdvice {
  static final List<String> NAMES =
      List.of("two-sites", "wide-area", "majority", "rpo-zero", "rpo-some");

  private static final int RTT_FACTOR = 10;
  private static final String ONGARO =
      "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014";

  private ReplicationAdvice() {}

  static List<Recommendation> of(DecisionContext it) {
    List<Recommendation> rows = new ArrayList<>();
    if (it.text("survives.failures").isPresent()) {
      for (Cluster cluster : it.clusters()) {
        if (it.isReplicated(cluster)) {
          rows.add(placement(it, cluster));
        }
      }
    }
    for (String data : it.classes()) {
      if (it.isReplicated(data)) {
        objective(it, data).ifPresent(rows::add);
      }
    }
    return rows;
  }

  private static Recommendation placement(DecisionContext it, Cluster cluster) {
    String domain = it.text("survives.domain").orElse("node");
    Optional<Duration> roundTrip =
        it.text("survives.round-trip").flatMap(QuantityWithUnitParser::duration);
    boolean wide = !domain.equals("node");
    if (wide && (it.every(cluster, Attributes.ZONES).contains(2) || sites(it) == 2)) {
      return twoSites(cluster, domain);
    }
    return domain.equals("region") && roundTrip.isPresent()
        ? wideArea(cluster, roundTrip.get())
        : majority(it, cluster, domain);
  }

  private static int sites(DecisionContext it) {
    return it.declared().list("consensus.zones").size();
  }

  private static Recommendation twoSites(Cluster cluster, String domain) {
    return RecommendationBuilder.of("two-sites", "placement", cluster.id())
        .choose("place a witness of %s in a third %s, or fail over manually", cluster.id(), domain)
        .because(
            "Two %ss cannot tell which of them is isolated. A third vote without data decides.",
            domain)
        .not(
            "automatic failover between two " + domain + "s",
            "either both sides continue, or both stop")
        .sources("even-membership", "zone-quorum-loss");
  }

  private static Recommendation wideArea(Cluster cluster, Duration roundTrip) {
    long ms = roundTrip.toMillis();
    return RecommendationBuilder.of("wide-area", "placement", cluster.id())
        .choose(
            "set heartbeats of %s to %d ms and the election timeout to %d ms, or run one primary"
                + " per region",
            cluster.id(), ms, ms * RTT_FACTOR)
        .because(
            "The round trip between the regions takes %d ms. An election timeout below ten round"
                + " trips replaces healthy leaders.",
            ms)
        .not(
            "defaults for one data center",
            "100 ms heartbeats and 1 s elections cause needless failovers")
        .sources("hasty-election", ONGARO, "https://etcd.io/docs/v3.6/tuning/");
  }

  private static Recommendation majority(DecisionContext it, Cluster cluster, String domain) {
    int f = it.failures();
    boolean broker = cluster.runs("kafka");
    int n = broker ? f + 2 : 2 * f + 1;
    String choice =
        broker
            ? "%3$s: replication factor %1$d and min.insync.replicas 2, at most %2$d per %4$s"
            : "%3$s: %1$d voters, at most %2$d per %4$s";
    return RecommendationBuilder.of("majority", "placement", cluster.id())
        .choose(choice, n, Math.max(1, f), cluster.id(), domain)
        .because(
            broker
                ? "With two in-sync replicas a record survives the loss of one broker, and writes"
                    + " continue while %2$d of %1$d are down."
                : "A majority of %1$d is %3$d, so %2$d may fail.",
            n,
            f,
            n / 2 + 1)
        .not("an even number", "it tolerates no more failures than one member less")
        .not("two " + domain + "s", "losing the one with more voters loses the majority")
        .sources("even-membership", "node-quorum-loss", "zone-quorum-loss", ONGARO);
  }

  private static Optional<Recommendation> objective(DecisionContext it, String data) {
    Optional<Duration> rpo = it.duration("data", data, "rpo");
    boolean single =
        it.of(data, Attributes.PARTITION).filter(PartitionChoice.SINGLE_COPY::equals).isPresent();
    if (rpo.isEmpty() || single) {
      return Optional.empty();
    }
    if (rpo.get().isZero()) {
      return Optional.of(rpoZero(it, data));
    }
    return isAutomatic(it, data)
        ? Optional.of(rpoSome(data, it.text("data", data, "rpo").orElse("")))
        : Optional.empty();
  }

  private static boolean isAutomatic(DecisionContext it, String data) {
    return it.storesOf(data).stream()
        .anyMatch(store -> it.every(store, Attributes.FAILOVER).contains(FailoverMode.AUTOMATIC));
  }

  private static Recommendation rpoZero(DecisionContext it, String data) {
    boolean broker =
        it.storesOf(data).stream().anyMatch(store -> store.type() == ComponentType.BROKER);
    return RecommendationBuilder.of("rpo-zero", "durability", data)
        .choose(
            broker
                ? "acknowledge %s only when two in-sync replicas have it (acks=all)"
                : "acknowledge %s only when a quorum or one of two standbys has it on disk",
            data)
        .because(
            "No acknowledged write may be lost, so the acknowledgment must wait for another"
                + " replica. One replica more than required keeps writes available when one fails.")
        .not("asynchronous replication", "a failover loses writes that were not replicated")
        .not(
            "synchronous with a fallback to asynchronous", "it loses data exactly during a failure")
        .sources("lossy-failover", "unsynced-writes", "min-isr-without-spare");
  }

  private static Recommendation rpoSome(String data, String rpo) {
    return RecommendationBuilder.of("rpo-some", "durability", data)
        .choose(
            "replicate %s asynchronously with less than %s lag; fence the old primary on failover",
            data, rpo)
        .because(
            "Up to %s of data may be lost, so writes need not wait. A replica that lags more must"
                + " not be promoted, and writes of the old primary must be rejected.",
            rpo)
        .not("promotion without fencing", "the old primary continues to accept writes")
        .sources(
            "lossy-failover",
            "unguarded-failover",
            "https://patroni.readthedocs.io/en/latest/replication_modes.html");
  }
}
