package godmode.core.impact;

import godmode.core.dependency.DependencyGraph;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Cause;
import godmode.core.failure.FailureModel;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.failure.RecoveryEstimate;
import godmode.core.failure.ServiceAnalysis;
import godmode.core.failure.StoreAnalysis;
import godmode.core.failure.Writes;
import godmode.core.remedy.Remedies;
import godmode.core.review.Fix;
import godmode.core.vocabulary.Orchestrator;
import godmode.core.vocabulary.ReplicationFamily;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes which components of one deployment stop serving under a fault. */
public final class Outages {
  private static final List<Fault> OF_DEPLOYMENTS =
      List.of(Fault.MEMBER, Fault.NODE, Fault.ZONE, Fault.MAINTENANCE);

  private final Design design;
  private final Map<String, Component> components = new HashMap<>();

  public Outages(Design design) {
    this.design = design;
  }

  /** The faults that can hit this deployment as a whole. */
  public synchronized List<Fault> faults() {
    List<Component> all = DependencyGraph.of(design).nodes().stream().map(this::component).toList();
    return OF_DEPLOYMENTS.stream()
        .filter(fault -> all.stream().anyMatch(it -> it.placed.isExposedTo(fault)))
        .toList();
  }

  /** The outage of a store, a service or a shared part; empty if it keeps serving. */
  public synchronized Optional<Outage> of(RuleSubject component, Fault fault) {
    Component analyzed = component(component);
    return analyzed.outages.computeIfAbsent(fault, analyzed::outage);
  }

  /** What prevents the outage of a component. The fix of its {@link Outage} may only shorten it. */
  public synchronized Fix prevention(RuleSubject component, Fault fault) {
    Component analyzed = component(component);
    return analyzed.fix(analyzed.outcome(fault).orElseThrow(), OutageFixes.Goal.NO_OUTAGE);
  }

  private Component component(RuleSubject subject) {
    Component known = components.computeIfAbsent(subject.id(), id -> new Component(subject));
    return known.subject.facts().equals(subject.facts()) ? known : new Component(subject);
  }

  /** The analyses of one subject. */
  private final class Component {
    final RuleSubject subject;
    final ServiceAnalysis placed;
    final Map<Fault, Optional<Outage>> outages = new EnumMap<>(Fault.class);
    private @Nullable StoreAnalysis store;

    Component(RuleSubject subject) {
      this.subject = subject;
      this.placed = new ServiceAnalysis(design, subject);
    }

    Optional<Outage> outage(Fault fault) {
      if (!placed.isDeployed()) {
        return Optional.empty();
      }
      return outcome(fault)
          .filter(it -> it.writes() == Writes.STOP || it.writes() == Writes.UNKNOWN)
          .map(
              it ->
                  new Outage(
                      likelihood(it),
                      RecoveryEstimate.of(design, subject, it),
                      because(it),
                      fix(it, OutageFixes.Goal.SHORTER_OUTAGE),
                      evidence(it)));
    }

    private Optional<FailureOutcome> outcome(Fault fault) {
      return FailureModel.holdsState(subject) ? asStore(fault) : placed.outcome(fault);
    }

    /** The definition stands in where only defaults decide. */
    private List<SourceLocation> evidence(FailureOutcome outcome) {
      return outcome.evidence().isEmpty()
          ? subject.facts().all().stream()
              .flatMap(fact -> fact.origins().stream())
              .flatMap(origin -> origin.place().stream())
              .limit(1)
              .toList()
          : outcome.evidence();
    }

    private StoreAnalysis store() {
      if (store == null) {
        store = FailureModel.of(design, subject);
      }
      return store;
    }

    /**
     * A store has no outcome for a zone that its files do not mention. It then loses at least what
     * a node takes, and at most all members.
     */
    private Optional<FailureOutcome> asStore(Fault fault) {
      Optional<FailureOutcome> outcome = store().outcome(fault);
      if (outcome.isPresent() || store().replication().family().is(ReplicationFamily.SERVERLESS)) {
        return outcome;
      }
      return Optional.of(Fault.NODE)
          .filter(node -> fault == Fault.ZONE)
          .flatMap(store()::outcome)
          .filter(it -> it.writes() == Writes.STOP && it.certain())
          .map(it -> it.under(Fault.ZONE))
          .or(() -> placed.outcome(fault));
    }

    private Fix fix(FailureOutcome outcome, OutageFixes.Goal goal) {
      Orchestrator platform = placed.platform().orElse(Orchestrator.MACHINES);
      boolean isHostLost = platform == Orchestrator.COMPOSE && outcome.fault() != Fault.MEMBER;
      boolean replicates =
          subject instanceof Cluster
              || (FailureModel.holdsState(subject)
                  && !outcome.causes().contains(Cause.SINGLE_MEMBER));
      return replicates && !isHostLost && outcome.writes() == Writes.STOP
          ? Remedies.availability(design, store(), outcome)
          : OutageFixes.of(design, subject, platform, outcome, goal);
    }
  }

  /** The further clauses about a single member concern its data. */
  private static String because(FailureOutcome outcome) {
    return outcome.causes().contains(Cause.SINGLE_MEMBER)
        ? outcome.because().split("; ", 2)[0]
        : outcome.because();
  }

  private static Outage.Likelihood likelihood(FailureOutcome outcome) {
    if (outcome.writes() == Writes.UNKNOWN) {
      return Outage.Likelihood.UNKNOWN;
    }
    return outcome.certain() ? Outage.Likelihood.CERTAIN : Outage.Likelihood.POSSIBLE;
  }
}
