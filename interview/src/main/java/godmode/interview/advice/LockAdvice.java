package godmode.interview.advice;

import godmode.core.design.MutualExclusionGuard;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.LockPurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Recommends a design for each lock and leader election, by what it protects. */
final class LockAdvice {
  static final List<String> NAMES =
      List.of(
          "efficiency-lock", "fenced-lock", "invariant-in-store", "fenced-leader", "plain-leader");

  private static final String KLEPPMANN =
      "Kleppmann, How to do distributed locking, 2016:"
          + " https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html";

  private LockAdvice() {}

  static List<Recommendation> of(DecisionContext it) {
    List<Recommendation> rows = new ArrayList<>();
    it.guards(MutualExclusionKind.LOCK).forEach(lock -> lock(it, lock).ifPresent(rows::add));
    it.guards(MutualExclusionKind.SCHEDULE).forEach(job -> lock(it, job).ifPresent(rows::add));
    it.guards(MutualExclusionKind.LEADER)
        .forEach(leader -> leader(it, leader).ifPresent(rows::add));
    return rows;
  }

  private static Optional<Recommendation> lock(DecisionContext it, MutualExclusionGuard lock) {
    LockPurpose purpose = lock.fact(Attributes.PURPOSE).value().orElse(null);
    if (purpose == LockPurpose.EFFICIENCY) {
      return Optional.of(efficiency(lock));
    }
    String resource = it.text(lock.kind().section(), lock.id(), "resource").orElse("");
    if (purpose == LockPurpose.CORRECTNESS && resource.equals("can-check")) {
      return Optional.of(fenced(lock));
    }
    return purpose == LockPurpose.CORRECTNESS && resource.equals("cannot-check")
        ? Optional.of(inStore(lock))
        : Optional.empty();
  }

  private static Recommendation efficiency(MutualExclusionGuard lock) {
    return RecommendationBuilder.of("efficiency-lock", "locks", lock.id())
        .choose(
            "use any lease for %s that outlasts the work, and make the work idempotent", lock.id())
        .because("Two holders of %s only waste work.", lock.id())
        .not("a consensus system for this lock alone", "it costs more than the work it saves")
        .sources("unfenced-lock", KLEPPMANN);
  }

  private static Recommendation fenced(MutualExclusionGuard lock) {
    return RecommendationBuilder.of("fenced-lock", "locks", lock.id())
        .choose("send the fencing token of %s with every write and reject outdated ones", lock.id())
        .because(
            "A holder of %s that pauses longer than the lease continues as if it still held it."
                + " Only the store can detect that, by a number that grows with each lease.",
            lock.id())
        .not("Redlock", "it provides no fencing token and depends on clocks and short pauses")
        .not("SET NX on one Redis", "after a failover two processes can hold the lock")
        .sources("unfenced-lock", KLEPPMANN, "https://etcd.io/docs/v3.6/learning/why/");
  }

  private static Recommendation inStore(MutualExclusionGuard lock) {
    return RecommendationBuilder.of("invariant-in-store", "locks", lock.id())
        .choose(
            "protect the data of %s in the database: with a unique constraint, a conditional update"
                + " or SELECT FOR UPDATE",
            lock.id())
        .because(
            "The store behind %s accepts every write, so no lock can stop a stale holder. The"
                + " database that holds the data can.",
            lock.id())
        .not("any distributed lock", "a stale holder can still write")
        .sources("unfenced-lock", KLEPPMANN);
  }

  private static Optional<Recommendation> leader(DecisionContext it, MutualExclusionGuard leader) {
    return switch (it.text("leaders", leader.id(), "two-at-once").orElse("")) {
      case "corruption" ->
          Optional.of(
              RecommendationBuilder.of("fenced-leader", "leaders", leader.id())
                  .choose(
                      "send the fencing token of %s with every write and reject outdated ones; stop"
                          + " a leader that cannot renew its lease",
                      leader.id())
                  .because(
                      "Two leaders of %s corrupt data, so the store must reject writes of the old"
                          + " one.",
                      leader.id())
                  .not("a Deployment with one replica", "a rolling update runs two at once")
                  .not("an AP registry as the judge", "each side of a partition elects a leader")
                  .sources("unfenced-leader", KLEPPMANN));
      case "duplicates" ->
          Optional.of(
              RecommendationBuilder.of("plain-leader", "leaders", leader.id())
                  .choose(
                      "use leader election for %s, and make its effects idempotent", leader.id())
                  .because(
                      "Two leaders of %s do work twice. Leader election makes that rare, and"
                          + " idempotent effects make it harmless.",
                      leader.id())
                  .not("election alone", "two leaders can overlap briefly")
                  .sources("unfenced-leader"));
      default -> Optional.empty();
    };
  }
}
