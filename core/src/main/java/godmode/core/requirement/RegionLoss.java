package godmode.core.requirement;

import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.failure.Cause;
import godmode.core.failure.DerivedValue;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.failure.Loss;
import godmode.core.failure.Reads;
import godmode.core.failure.Replication;
import godmode.core.failure.StoreAnalysis;
import godmode.core.failure.Writes;
import godmode.core.vocabulary.ReplicationFamily;
import godmode.core.wording.FaultDescription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The loss of a region, for a plan that says over how many regions a store is spread. The members
 * are spread evenly, and the region with the most of them is lost.
 */
final class RegionLoss {
  private RegionLoss() {}

  static Optional<FaultDescription> of(StoreAnalysis store) {
    Fact<Integer> regions = store.subject().fact(Attributes.REGIONS);
    Optional<FailureOutcome> member = store.outcome(Fault.MEMBER);
    Optional<Integer> members = store.members().value();
    if (regions.value().isEmpty() || members.isEmpty() || member.isEmpty()) {
      return Optional.empty();
    }
    int all = members.get();
    int spread = Math.min(regions.value().get(), all);
    int lost = (all + spread - 1) / spread;
    return Optional.of(
        new FaultDescription(
            "a region is lost",
            outcome(store, member.get(), all, lost, regions),
            !store.replication().copies().is(1)));
  }

  private static FailureOutcome outcome(
      StoreAnalysis store, FailureOutcome member, int all, int lost, Fact<Integer> regions) {
    List<Fact<?>> facts = new ArrayList<>(List.of(regions));
    facts.addAll(store.members().facts());
    Writes writes = member.writes();
    Reads reads = member.reads();
    Loss loss = member.loss();
    Set<Cause> causes = new HashSet<>(member.causes());
    String because = "one region holds " + lost + " of its " + all + " members";
    if (lost == all) {
      writes = Writes.STOP;
      reads = Reads.STOP;
      loss = Loss.ALL;
      causes = Set.of(all == 1 ? Cause.SINGLE_MEMBER : Cause.SHARED_PLACEMENT);
      because = all == 1 ? "its only member is in one region" : "all its members are in one region";
    } else if (regions.value().equals(Optional.of(2)) && isArbitrated(store)) {
      writes = Writes.STOP;
      reads = Reads.UNKNOWN;
      causes.add(Cause.SHARED_PLACEMENT);
      because += ", and a safe failover needs a majority, which two regions cannot both hold";
    } else if (lost > 1) {
      DerivedValue<Integer> tolerated = store.margins().tolerated();
      if (tolerated.matches(spare -> spare < lost)) {
        writes = Writes.STOP;
        reads = Reads.UNKNOWN;
        causes.add(Cause.SHARED_PLACEMENT);
        because += ", and it tolerates the loss of " + tolerated.value().orElseThrow();
      } else if (!tolerated.isKnown()) {
        writes = Writes.UNKNOWN;
      }
    }
    // A write that two members acknowledge may never have left the region.
    if (lost > 1
        && loss == Loss.NONE
        && !store.replication().acknowledgments().matches(n -> n > lost)) {
      loss = Loss.RECENT;
      causes.add(Cause.SHARED_PLACEMENT);
    }
    return new FailureOutcome(
        Fault.ZONE,
        writes,
        reads,
        loss,
        true,
        writes == Writes.CONTINUE ? member.pauseSeconds() : OptionalLong.empty(),
        member.affects(),
        because,
        store.members().evidence(),
        causes,
        facts);
  }

  /** Whether a majority decides which member is the primary. */
  private static boolean isArbitrated(StoreAnalysis store) {
    Replication replication = store.replication();
    return replication.family().is(ReplicationFamily.PRIMARY_REPLICA)
        && replication.automaticFailover().is(true)
        && replication.fenced().is(true);
  }
}
