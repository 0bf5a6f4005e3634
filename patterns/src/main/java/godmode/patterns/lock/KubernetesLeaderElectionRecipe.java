package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class KubernetesLeaderElectionRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK,
            "kubernetes-leader-election",
            "leader election with a Kubernetes Lease and a fencing token")
        .withAliases("leader-election")
        .withFiles(
            Flavour.JAVA,
            "LeaderElection.java",
            "LeaseStore.java",
            "KubernetesLeaseStore.java",
            "LeaderElectionTest.java")
        .needing(Flavour.JAVA, "com.fasterxml.jackson.core:jackson-databind")
        .withFiles(
            Flavour.SPRING,
            "LeaderElection.java",
            "LeaseStore.java",
            "KubernetesLeaseStore.java",
            "LeaderElectionLoop.java",
            "LeaderElectionConfiguration.java",
            "LeaderElectionTest.java",
            "LeaderElectionLoopTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter-actuator",
            "com.fasterxml.jackson.core:jackson-databind")
        .warning(LockWarnings.PAUSED)
        .withMechanism("compare the version", "two candidates take an expired lease, and both lead")
        .withMechanism("wait by its own clock", "a fast clock creates a second leader")
        .withMechanism(
            "stop before the lease is over", "an isolated leader overlaps with its successor")
        .withMechanism(
            "count from before the request",
            "a slow response lets a leader overlap with its successor")
        .withMechanism(
            "a higher token each time", "a paused leader cannot be told from its successor")
        .withMechanism("a name for each process", "two processes with the same name both lead")
        .withMechanism("go on after a failure", "one lost response ends the election forever")
        .withMechanism("resign at the end", "each deployment leaves no leader until the lease ends")
        .selectedByWord("leaders.*.mechanism", "kubernetes", "lease");
  }
}
