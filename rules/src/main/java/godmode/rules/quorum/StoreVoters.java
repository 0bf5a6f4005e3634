package godmode.rules.quorum;

import static godmode.core.review.RuleOutcome.notApplicable;

import godmode.core.catalog.QuorumModel;
import godmode.core.design.RuleSubject;
import godmode.core.fact.Attributes;
import godmode.core.failure.DerivedValue;
import godmode.core.failure.MemberGroup;
import godmode.core.failure.Replication;
import godmode.core.failure.StoreAnalysis;
import godmode.core.quorum.Majority;
import godmode.core.review.ConsultedFacts;
import godmode.core.review.RuleOutcome;
import godmode.core.vocabulary.ReplicationFamily;
import godmode.rules.Plural;
import godmode.rules.ProductLookup;
import java.util.Optional;

/**
 * The voters of a store: its members or controllers. Sentinels have a rule of their own.
 *
 * @param spare how many of them may fail
 */
public record StoreVoters(int voters, int spare) {
  /** Whether the files or the catalog show that the store needs a quorum, whatever its size. */
  public static boolean isNeededBy(StoreAnalysis store) {
    RuleSubject subject = store.subject();
    Replication replication = store.replication();
    if (onlyCatalogSeesVoters(store)) {
      return true;
    }
    if (!subject.fact(Attributes.SENTINELS).isAbsent() || replication.voters().is(0)) {
      return false;
    }
    return !subject.fact(Attributes.VOTERS).isAbsent()
        || membersVote(subject).isPresent()
        || (replication.family().is(ReplicationFamily.CONSENSUS)
            && !replication.family().evidence().isEmpty());
  }

  /** Requires the size of a quorum that the store needs. */
  static StoreVoters of(StoreAnalysis store, ConsultedFacts given) {
    RuleSubject subject = store.subject();
    if (subject.fact(Attributes.VOTERS).isAbsent()) {
      // The model takes the smaller of two counts that disagree; a rule needs one.
      given.require(subject.fact(Attributes.MEMBERS));
    }
    if (onlyCatalogSeesVoters(store) && ProductLookup.runs(subject, "rabbitmq")) {
      given.assume("its clients declare quorum queues");
    }
    int voters = given.require(placement(store).size());
    return new StoreVoters(voters, Majority.tolerates(Math.max(1, voters)));
  }

  /** Where the voters run. */
  static MemberGroup placement(StoreAnalysis store) {
    return onlyCatalogSeesVoters(store) ? store.memberGroup() : store.voterGroup();
  }

  /**
   * Whether all members of the product vote, although the model counts copies instead: it has a
   * replication factor, or, in RabbitMQ, clients choose the type of each queue.
   */
  private static boolean onlyCatalogSeesVoters(StoreAnalysis store) {
    DerivedValue<ReplicationFamily> family = store.replication().family();
    return store.replication().voters().is(0)
        && membersVote(store.subject()).isPresent()
        && (family.is(ReplicationFamily.CONSENSUS) || family.is(ReplicationFamily.SHARDS));
  }

  /** What an even number does to a product of which every member votes. */
  static Optional<godmode.core.catalog.EvenVoterCountEffect> membersVote(RuleSubject store) {
    return ProductLookup.of(store)
        .flatMap(product -> product.quorum("members"))
        .map(QuorumModel::even)
        .filter(even -> even != godmode.core.catalog.EvenVoterCountEffect.NOT_APPLICABLE);
  }

  /** The outcome for a store that needs no quorum. */
  static RuleOutcome notNeeded(StoreAnalysis store) {
    return notApplicable("%s is not known to be a cluster that votes", store.component());
  }

  /** The outcome of a rule about several failures where a single one stops the store. */
  RuleOutcome tooSmall(StoreAnalysis store) {
    return notApplicable(
        "%s tolerates no failure with %s", store.component(), Plural.of(voters, "voter"));
  }
}
