package godmode.rules.workload;

import static godmode.core.judgment.review.RuleOutcome.holds;
import static godmode.core.judgment.review.RuleOutcome.notApplicable;
import static godmode.core.judgment.review.RuleOutcome.violated;

import com.google.auto.service.AutoService;
import godmode.core.analysis.failure.FailureModel;
import godmode.core.analysis.life.Life;
import godmode.core.analysis.life.SlowRecovery;
import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Mishap;
import godmode.core.facts.fact.Attributes;
import godmode.core.judgment.review.ChecklistItem;
import godmode.core.judgment.review.ConsultedFacts;
import godmode.core.judgment.review.Rule;
import godmode.core.judgment.review.RuleMetadata;
import godmode.core.judgment.review.RuleOutcome;
import godmode.core.judgment.review.Severity;
import godmode.rules.fixes.PlacementFixes;
import java.time.Duration;

/**
 * Reports the mishap {@code killed-recovery} as a warning, and notes a liveness probe that only
 * outlasts a short recovery.
 */
@AutoService(Rule.class)
@RuleMetadata(
    title = "a liveness probe restarts members that are recovering",
    item = ChecklistItem.FAILURE_DETECTOR,
    since = "0.1",
    answers = false,
    checked =
        "https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/",
    sources = {
      "https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/",
      "https://galeracluster.com/library/documentation/state-transfer.html"
    })
public final class ImpatientLivenessRule implements Rule.OfCluster {
  @Override
  public RuleOutcome judge(Cluster cluster, Design design) {
    return ConsultedFacts.judge(facts -> judge(cluster, design, facts));
  }

  private static RuleOutcome judge(Cluster cluster, Design design, ConsultedFacts facts) {
    SlowRecovery recovery = SlowRecovery.of(cluster).orElse(null);
    // LIVENESS_DEADLINE is how long a member may be unresponsive before the probe restarts it.
    if (cluster.fact(Attributes.LIVENESS_DEADLINE).isAbsent() || recovery == null) {
      return notApplicable("no liveness probe is known to disturb a recovery of %s", cluster.id());
    }
    Duration deadline = facts.require(cluster.fact(Attributes.LIVENESS_DEADLINE));
    if (deadline.compareTo(recovery.duration()) >= 0) {
      return holds("%s has %d s to recover", cluster.id(), deadline.toSeconds());
    }
    // The proposed probe allows five times the usual duration, as recovery grows with the data.
    long allowedSeconds = 5 * recovery.duration().toSeconds();
    return violated(
            Life.of(design).has(Mishap.Kind.KILLED_RECOVERY, cluster.id())
                    && !design.environment().isForDevelopment()
                ? Severity.WARNING
                : Severity.INFO,
            "%s is restarted while it recovers: the liveness probe gives up after %d s",
            cluster.id(),
            deadline.toSeconds())
        .because(
            "A member does not respond during "
                + recovery.work()
                + ", which takes longer as the data grows. The probe mistakes that for a hang and"
                + " restarts the member, so the recovery may never finish.")
        .fix(
            PlacementFixes.podChange(
                    FailureModel.of(design, cluster),
                    "Add a startupProbe to "
                        + cluster.id()
                        + " that allows for the longest recovery, such as failureThreshold: "
                        + allowedSeconds / 10
                        + " with periodSeconds: 10.")
                .or("Or remove the liveness probe.")
                .changing(cluster.fact(Attributes.LIVENESS_DEADLINE), allowedSeconds));
  }
}
