package godmode.templates;

import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.design.RuleSubject;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.evidence.Topology;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.failure.FailureModel;
import godmode.core.failure.Replication;
import godmode.core.quorum.Majority;
import godmode.core.report.ReviewSection;
import godmode.core.review.Review;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects the facts of a design that a part depends on. */
final class SectionFacts {
  private static final List<Attribute<?>> GUARD =
      List.of(
          Attributes.MECHANISM,
          Attributes.PURPOSE,
          Attributes.FENCING_TOKEN,
          Attributes.FENCING_CHECKED_BY);

  private final Review review;
  private final Design design;
  private final List<FactRow> rows = new ArrayList<>();

  private SectionFacts(Review review, Design design) {
    this.review = review;
    this.design = design;
  }

  static List<FactRow> of(ReviewSection section, Review review, Design design) {
    SectionFacts facts = new SectionFacts(review, design);
    switch (section) {
      case CAP -> facts.cap();
      case CONSENSUS -> facts.consensus();
      case LOCK -> facts.guards(List.of(MutualExclusionKind.LOCK));
      case SHARD -> facts.sharding();
      case CONSISTENCY -> facts.consistency();
      case LEADER ->
          facts.guards(List.of(MutualExclusionKind.LEADER, MutualExclusionKind.SCHEDULE));
      case PARTITION -> facts.partition();
      case TOPOLOGY, FAILURES, VALIDATE -> {}
    }
    return facts.rows;
  }

  private void cap() {
    for (DataClass data : DataClass.of(review)) {
      String subject = "data " + data.name();
      if (!data.stores().isEmpty()) {
        rows.add(FactRow.derived(subject, "held by " + String.join(", ", data.stores())));
      }
      rows.addAll(
          FactRow.of(
              subject,
              data.facts(),
              List.of(Attributes.READS, Attributes.PARTITION, Attributes.ELSE)));
      data.pacelc().ifPresent(c -> rows.add(FactRow.derived(subject, "PACELC " + c.word())));
    }
    clusters(Attributes.MEMBERS, Attributes.REPLICATION_FACTOR);
    all(design.operations(), Attributes.CONSISTENCY);
  }

  private void consensus() {
    add(design, Attributes.CONSENSUS_PROTOCOL, Attributes.CONSENSUS_BECAUSE);
    for (Cluster cluster : design.clusters()) {
      add(
          cluster,
          Attributes.MEMBERS,
          Attributes.VOTERS,
          Attributes.PEERS,
          Attributes.SENTINELS,
          Attributes.SENTINEL_QUORUM,
          Attributes.UNCLEAN_LEADER_ELECTION);
      quorum(cluster);
    }
  }

  private void quorum(Cluster cluster) {
    Replication replication = FailureModel.of(design, cluster).replication();
    Optional<Integer> voters = replication.voters().value().filter(n -> n > 0);
    Optional<Integer> needed = replication.votesNeeded().value();
    if (voters.isEmpty() || needed.isEmpty()) {
      return;
    }
    String noun = needed.get() == Majority.of(voters.get()) ? "majority " : "quorum ";
    String tolerated = ValueFormat.count(Math.max(0, voters.get() - needed.get()), "failure");
    rows.add(
        FactRow.derived(
            cluster.id(),
            noun + needed.get() + " of " + voters.get() + ", tolerates " + tolerated));
  }

  private void sharding() {
    add(design, Attributes.SHARDING_STRATEGY, Attributes.SHARDING_KEY);
    all(design.channels(), Attributes.PARTITIONS);
    clusters(Attributes.MEMBERS);
  }

  private void consistency() {
    all(design.operations(), Attributes.CONSISTENCY);
    for (DataClass data : DataClass.of(review)) {
      rows.addAll(
          FactRow.of(
              "data " + data.name(),
              data.facts(),
              List.of(Attributes.READS, Attributes.PARTITION, Attributes.CONFLICTS)));
    }
    clusters(
        Attributes.REPLICATION_STYLE,
        Attributes.REPLICATION_MODE,
        Attributes.REPLICATION_FACTOR,
        Attributes.MIN_INSYNC_REPLICAS,
        Attributes.READ_QUORUM,
        Attributes.WRITE_QUORUM);
  }

  private void partition() {
    add(
        design,
        Attributes.PARTITION_DETECTION,
        Attributes.PARTITION_DURING,
        Attributes.PARTITION_HEALING,
        Attributes.PARTITION_AFTER,
        Attributes.EXPERIMENTS);
    for (Cluster cluster : design.clusters()) {
      add(
          cluster,
          Attributes.PARTITION,
          Attributes.MEMBERS,
          Attributes.MIN_INSYNC_REPLICAS,
          Attributes.FAILOVER,
          Attributes.UNCLEAN_LEADER_ELECTION);
      quorum(cluster);
    }
  }

  private void guards(List<MutualExclusionKind> kinds) {
    for (MutualExclusionGuard guard : design.guards()) {
      if (kinds.contains(guard.kind())) {
        sightings(guard);
        rows.addAll(FactRow.of(guard, GUARD));
      }
    }
  }

  private void sightings(MutualExclusionGuard guard) {
    Topology topology = review.topology();
    topology.guards().stream()
        .filter(site -> site.name().equals(guard.id()) && site.kind() == guard.kind())
        .flatMap(site -> site.detectionSites().stream())
        .findFirst()
        .ifPresent(
            seen ->
                rows.add(
                    FactRow.seen(
                        guard.id(), "taken by " + guard.component(), seen.at(), seen.detector())));
  }

  private void clusters(Attribute<?>... attributes) {
    all(design.clusters(), attributes);
  }

  private void all(List<? extends RuleSubject> subjects, Attribute<?>... attributes) {
    subjects.forEach(subject -> add(subject, attributes));
  }

  private void add(RuleSubject subject, Attribute<?>... attributes) {
    rows.addAll(FactRow.of(subject, List.of(attributes)));
  }
}
