package godmode.rules.locking;

import static godmode.core.review.RuleOutcome.holds;
import static godmode.core.review.RuleOutcome.notApplicable;

import com.google.auto.service.AutoService;
import godmode.core.design.Design;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.evidence.MutualExclusionKind;
import godmode.core.fact.Attributes;
import godmode.core.review.ChecklistItem;
import godmode.core.review.ConsultedFacts;
import godmode.core.review.Rule;
import godmode.core.review.RuleMetadata;
import godmode.core.review.RuleOutcome;
import godmode.core.review.Severity;
import godmode.core.vocabulary.LockPurpose;

/** Flags locks that protect data, but whose stale holders can still write. */
@AutoService(Rule.class)
@RuleMetadata(
    title = "stale lock holder can still write",
    item = ChecklistItem.LEADER_ELECTION_FENCING,
    since = "0.1",
    checked = "https://etcd.io/docs/v3.5/learning/why/",
    sources = {
      "Kleppmann, How to do distributed locking, 2016:"
          + " https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html",
      "Burrows, The Chubby Lock Service for Loosely-Coupled Distributed Systems, OSDI 2006, section"
          + " 2.4",
      "https://etcd.io/docs/v3.6/learning/why/"
    })
public final class UnfencedLockRule implements Rule.OfGuard {
  @Override
  public RuleOutcome judge(MutualExclusionGuard lock, Design design) {
    return ConsultedFacts.judge(facts -> judge(lock, facts));
  }

  private static RuleOutcome judge(MutualExclusionGuard lock, ConsultedFacts facts) {
    if (lock.kind() != MutualExclusionKind.LOCK) {
      return notApplicable("%s is not a lock", lock.id());
    }
    // A lock for efficiency only avoids duplicate work, and so needs no fencing.
    return facts.require(lock.fact(Attributes.PURPOSE)) == LockPurpose.EFFICIENCY
        ? holds("two holders of %s only waste work", lock.id())
        : FencingAnalysis.judge(lock, "lock", Severity.ERROR, facts);
  }
}
