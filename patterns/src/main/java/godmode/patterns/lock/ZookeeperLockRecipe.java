package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ZookeeperLockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK, "zookeeper-lock", "a lock with a fencing token in ZooKeeper, by Curator")
        .in(Flavour.JAVA, "ZooKeeperLock.java", "ZooKeeperLockTest.java")
        .needing(Flavour.JAVA, "org.apache.curator:curator-recipes")
        .needing(Flavour.JAVA, Scope.TEST, "org.apache.curator:curator-test")
        .in(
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
        .without("a token that never starts over", "old tokens pass for new ones")
        .without("stop while suspended", "two hold the lock while one of them is cut off")
        .without("stay lost", "a lock comes back with the connection, though another has it")
        .without(
            "end the session with the application",
            "nobody gets its locks until the session is over")
        .afterWord("locks.*.mechanism", "zookeeper", "curator")
        .afterWord("leaders.*.mechanism", "zookeeper", "curator");
  }
}
