package godmode.core.failure;

import static godmode.core.vocabulary.ReplicationFamily.CONSENSUS;
import static godmode.core.vocabulary.ReplicationFamily.LEADERLESS;
import static godmode.core.vocabulary.ReplicationFamily.PRIMARY_REPLICA;
import static godmode.core.vocabulary.ReplicationFamily.SHARDS;
import static godmode.core.vocabulary.ReplicationFamily.SINGLE_NODE;

import godmode.core.catalog.ReplicationProfile.Trait;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes whether a store accepts writes and reads while the worst-case members and voters are
 * down.
 */
final class AvailabilityCalculator {
  private final EffectiveFacts facts;
  private final Replication store;

  AvailabilityCalculator(EffectiveFacts facts, Replication store) {
    this.facts = facts;
    this.store = store;
  }

  /** The number of members must be known. */
  PartialOutcome without(int members, int voters) {
    PartialOutcome effect = new PartialOutcome();
    int n = store.members().get();
    if (members >= n) {
      nothingRemains(effect, n);
    }
    if (members > 0 && n > 1) {
      copies(effect, members);
    }
    boolean elects = voters(effect, members, voters);
    if (members > 0 && members < n && store.copies().matches(copies -> copies > members)) {
      failover(effect, elects);
    }
    return effect.consider(store.members(), store.copies(), store.copiesNeeded(), store.voters());
  }

  private void nothingRemains(PartialOutcome effect, int n) {
    effect.stops(
        n == 1 ? Cause.SINGLE_MEMBER : Cause.SHARED_PLACEMENT,
        n == 1 ? FailureOutcome.ONE_MEMBER : "",
        store.members());
    effect.reads(Reads.STOP);
  }

  private void copies(PartialOutcome effect, int lost) {
    DerivedValue<Integer> copies = store.copies();
    DerivedValue<Integer> needed = store.copiesNeeded();
    if (!copies.isKnown() || !needed.isKnown()) {
      effect.writesUnknown(copies.isKnown() ? needed : copies);
      effect.reads(Reads.UNKNOWN);
      return;
    }
    int all = copies.get();
    DerivedValue<Boolean> unreadable = store.isUnreadableWithout(lost);
    if (!unreadable.is(false)) {
      effect.reads(unreadable.isKnown() ? Reads.STOP : Reads.UNKNOWN);
    }
    int left = Math.max(0, (facts.has(Trait.REPLACES_COPIES) ? store.members().get() : all) - lost);
    if (facts.has(Trait.ERASURE_CODED) && all > 1) {
      erasureSet(effect, left, all, needed);
    } else if (left >= needed.get()) {
      effect.continues(
          left
              + " of "
              + Math.max(all, left + lost)
              + " copies "
              + remain(left)
              + ", and a write needs "
              + needed.get());
    } else if (all == 1) {
      effect.stops(Cause.SINGLE_COPY, singleCopy(), copies);
    } else if (store.family().is(CONSENSUS) && !facts.states(Attributes.ARBITERS)) {
      effect.stops(Cause.NO_MAJORITY, noQuorum(left, all, "copies", needed.get()), copies);
      effect.reads(readsWithoutQuorum());
    } else if (left == 0) {
      effect.stops(Cause.SHARED_PLACEMENT, "no copy of some data remains", copies);
    } else {
      String many = needed.get() == all ? "all " + all : needed.get() + " of " + all;
      effect.stops(
          Cause.TOO_FEW_COPIES, requirement() + " needs " + many + " replicas", needed, copies);
    }
  }

  private static void erasureSet(
      PartialOutcome effect, int left, int all, DerivedValue<Integer> needed) {
    String remaining = left + " of the " + all + " members of an erasure set " + remain(left);
    if (left >= needed.get()) {
      effect.continues(remaining + ", and its parity needs " + needed.get());
    } else {
      effect.stops(
          Cause.TOO_FEW_COPIES, remaining + ", but its parity needs " + needed.get(), needed);
    }
  }

  private String singleCopy() {
    int n = store.members().get();
    if (store.family().is(SINGLE_NODE)) {
      return "its " + n + " instances do not replicate";
    }
    return store.family().is(SHARDS) || facts.settingOf(Attributes.REPLICATION_FACTOR).isEmpty()
        ? "each item is on one of its " + n + " members"
        : "the replication factor is 1, so each item is on one member";
  }

  /** The setting that makes a write wait: {@code min.insync.replicas=3}. */
  private String requirement() {
    return Stream.<Attribute<Integer>>of(
            Attributes.MIN_INSYNC_REPLICAS,
            Attributes.MIN_REPLICAS_TO_WRITE,
            Attributes.WRITE_QUORUM)
        .filter(it -> facts.settingOf(it).isPresent() && facts.most(it).isKnown())
        .map(it -> facts.nameOf(it) + "=" + facts.most(it).get())
        .findFirst()
        .orElse("a write");
  }

  /** Checks the quorum, and returns whether the voters can still elect a leader. */
  private boolean voters(PartialOutcome effect, int lostMembers, int lostVoters) {
    DerivedValue<Integer> voters = store.voters();
    boolean sentinels = facts.states(Attributes.SENTINELS);
    if (voters.is(0) || (sentinels && lostMembers == 0) || (sentinels && store.members().is(1))) {
      return true;
    }
    DerivedValue<Integer> needed = store.votesNeeded();
    if (!voters.isKnown() || !needed.isKnown()) {
      effect.writesUnknown(needed);
      return true;
    }
    int left = Math.max(0, voters.get() - lostVoters);
    String noun = sentinels ? "Sentinels" : "voters";
    if (left >= needed.get()) {
      if (store.family().is(CONSENSUS) && lostVoters > 0) {
        effect.continues(
            left
                + " of "
                + voters.get()
                + " voters "
                + remain(left)
                + ", and a quorum is "
                + needed.get());
      }
      return true;
    }
    if (store.members().is(1) && !store.dedicatedVoters()) {
      return false;
    }
    effect.stops(
        Cause.NO_MAJORITY, noQuorum(left, voters.get(), noun, needed.get()), voters, needed);
    effect.reads(readsWithoutQuorum());
    return false;
  }

  private Reads readsWithoutQuorum() {
    return store.family().is(CONSENSUS) ? Reads.STOP : Reads.STALE;
  }

  private static String noQuorum(int left, int all, String noun, int needed) {
    return left + " of " + all + " " + noun + " " + remain(left) + ", but a quorum is " + needed;
  }

  private static String remain(int count) {
    return count == 1 ? "remains" : "remain";
  }

  private void failover(PartialOutcome effect, boolean elects) {
    if (store.family().is(LEADERLESS)) {
      return;
    }
    DerivedValue<Boolean> automatic = store.automaticFailover();
    if (automatic.is(false)) {
      effect.stops(
          Cause.NO_FAILOVER, "nothing promotes a replica when the primary is away", automatic);
      effect.reads(Reads.STALE);
      return;
    }
    if (!automatic.isKnown()) {
      effect.writesUnknown(automatic);
      effect.reads(Reads.UNKNOWN);
      return;
    }
    effect.failedOver = elects;
    effect.consider(automatic, store.clientsFollow());
    if (store.family().is(PRIMARY_REPLICA)) {
      effect.continues("a replica takes over automatically");
    }
    if (elects && store.clientsFollow().is(false)) {
      effect.stops(
          Cause.CLIENT_DOES_NOT_FOLLOW,
          "a replica takes over, but not every client follows the new primary",
          store.clientsFollow());
    } else if (elects && !store.clientsFollow().isKnown()) {
      effect.writesUnknown(store.clientsFollow());
    }
  }

  /** How many of the worst members may fail while writes continue. */
  DerivedValue<Integer> tolerated() {
    if (!store.members().isKnown()) {
      return store.members();
    }
    DerivedValue<Integer> spare =
        facts.has(Trait.REPLACES_COPIES)
            ? store.copiesNeeded().with(store.members(), (needed, n) -> n - needed)
            : store.spareCopies();
    PartialOutcome one = afterFailures(1);
    if (one.writes != Writes.CONTINUE) {
      return new DerivedValue<>(
          one.writes == Writes.STOP ? Optional.of(0) : Optional.empty(), one.facts());
    }
    if (store.voters().is(0) || (facts.states(Attributes.SENTINELS) && store.dedicatedVoters())) {
      return spare;
    }
    return store.spareVoters().with(spare, Math::min);
  }

  /** The effect of so many failures, which hit members or voters, whichever is worse. */
  PartialOutcome afterFailures(int count) {
    if (!store.dedicatedVoters()) {
      return without(count, count);
    }
    PartialOutcome members = without(count, 0);
    PartialOutcome voters = without(0, count);
    return voters.writes.compareTo(members.writes) > 0 ? voters : members;
  }
}
