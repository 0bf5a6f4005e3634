package godmode.rules.decisions;

import static godmode.core.review.RuleOutcome.holds;
import static godmode.core.review.RuleOutcome.violated;

import com.google.auto.service.AutoService;
import godmode.core.consistency.ConflictingAnswers;
import godmode.core.consistency.PartitionBehavior;
import godmode.core.consistency.SystemConsistency;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.failure.FailureModel;
import godmode.core.review.ChecklistItem;
import godmode.core.review.ConsultedFacts;
import godmode.core.review.Fix;
import godmode.core.review.Rule;
import godmode.core.review.RuleMetadata;
import godmode.core.review.RuleOutcome;
import godmode.core.review.Severity;
import godmode.core.vocabulary.PartitionChoice;
import godmode.rules.FactOriginChecks;
import java.util.Optional;

/** Asks what a store gives up in a partition, and flags answers that exclude each other. */
@AutoService(Rule.class)
@RuleMetadata(
    title = "behavior in a partition is undefined or contradictory",
    item = ChecklistItem.CAP_TRADE_OFF,
    since = "0.1",
    sources = {
      "Gilbert and Lynch, Perspectives on the CAP Theorem, IEEE Computer 45(2), 2012",
      "Abadi, Consistency Tradeoffs in Modern Distributed Database System Design, IEEE Computer"
          + " 45(2), 2012",
      "Brewer, CAP Twelve Years Later: How the Rules Have Changed, IEEE Computer 45(2), 2012"
    })
public final class UnstatedTradeOffRule implements Rule.OfCluster {

  @Override
  public RuleOutcome judge(Cluster store, Design design) {
    return DistributionApplicability.outside(store, design)
        .map(exempt -> volunteered(store, design).orElse(exempt))
        .orElseGet(() -> ConsultedFacts.judge(facts -> decided(store, design, facts)));
  }

  /** Answers that were not required must not contradict each other either. */
  private static Optional<RuleOutcome> volunteered(Cluster store, Design design) {
    return store.declared().get(Attributes.PARTITION).isAbsent()
        ? Optional.empty()
        : contradiction(store, design);
  }

  private static Optional<RuleOutcome> contradiction(Cluster store, Design design) {
    return SystemConsistency.of(design, store)
        .contradiction()
        .map(found -> impossible(store, found));
  }

  private static RuleOutcome decided(Cluster store, Design design, ConsultedFacts facts) {
    if (DistributionApplicability.isSingle(store)) {
      return holds("%s has one member, so no partition can separate replicas", store.id());
    }
    if (PartitionBehavior.of(FailureModel.of(design, store)) == PartitionBehavior.UNREPLICATED) {
      return holds("the members of %s do not replicate data", store.id());
    }
    facts.requireAll(store.fact(Attributes.READS), store.fact(Attributes.PARTITION));
    return contradiction(store, design).orElseGet(() -> consistent(store, facts));
  }

  private static RuleOutcome consistent(Cluster store, ConsultedFacts facts) {
    String reads = facts.require(store.fact(Attributes.READS));
    PartitionChoice partition = facts.require(store.fact(Attributes.PARTITION));
    Fact<Integer> members = store.fact(Attributes.MEMBERS);
    boolean several = FactOriginChecks.isWritten(members) && facts.consult(members) > 1;
    if (several && partition == PartitionChoice.SINGLE_COPY) {
      return notSingle(store, facts.require(members));
    }
    String otherwise =
        several && !reads.equals("latest")
            ? ", otherwise " + facts.require(store.fact(Attributes.ELSE))
            : "";
    return holds("%s: reads %s, during a partition %s%s", store.id(), reads, partition, otherwise);
  }

  private static RuleOutcome impossible(Cluster store, ConflictingAnswers found) {
    boolean both = found.paths().size() > 1;
    String data = "'data." + store.dataClass();
    String choice =
        " to keep reads consistent, or " + data + ".reads: any' to keep both sides available.";
    return violated(
            both ? Severity.ERROR : Severity.WARNING, "%s", found.why().replaceFirst("\\.$", ""))
        .because(String.join(" ", found.run()))
        .fix(Fix.needsDecision("Set " + data + ".partition: refuse'" + (both ? choice : ".")));
  }

  private static RuleOutcome notSingle(Cluster store, int members) {
    return violated(
            Severity.WARNING,
            "%s is declared as a single copy but has %d members",
            store.id(),
            members)
        .because(
            "The members can lose contact with each other. Without a decision, the defaults of the"
                + " product determine what they do then.")
        .fix(
            Fix.needsDecision(
                "Set 'data." + store.dataClass() + ".partition' to refuse or serve."));
  }
}
