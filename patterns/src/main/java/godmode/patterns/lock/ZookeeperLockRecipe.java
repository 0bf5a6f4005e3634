package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a ZooKeeper lock. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class ZookeeperLockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK, "zookeeper-lock", "a lock with a fencing token in ZooKeeper, using Curator")
        .withFiles(Flavour.JAVA, "ZooKeeperLock.java", "ZooKeeperLockTest.java")
        .needing(Flavour.JAVA, "org.apache.curator:curator-recipes")
        .needing(Flavour.JAVA, Scope.TEST, "org.apache.curator:curator-test")
        .withFiles(
            Flavour.SPRING,
            "ZooKeeperLock.java",
            "ZooKeeperLockConfiguration.java",
            "ZooKeeperLockTest.java",
            "ZooKeeperLockConfigurationTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter-actuator",
            "org.apache.curator:curator-recipes")
        .needing(Flavour.SPRING, Scope.TEST, "org.apache.curator:curator-test")
        .warning(LockWarnings.PAUSED)
        .withMechanism("a token that never starts over", "old tokens are accepted")
        .withMechanism(
            "stop while suspended", "two clients hold the lock while one is disconnected")
        .withMechanism(
            "stay lost", "a client resumes after reconnecting, although another holds the lock")
        .withMechanism(
            "end the session with the application",
            "its locks stay blocked until the session expires")
        .selectedByWord("locks.*.mechanism", "zookeeper", "curator")
        .selectedByWord("leaders.*.mechanism", "zookeeper", "curator");
  }
}
