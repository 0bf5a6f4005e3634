package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class EtcdLockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK, "etcd-lock", "a lock with a lease and a fencing token in etcd, over HTTP")
        .withFiles(Flavour.JAVA, "EtcdLock.java", "EtcdLockTest.java")
        .needing(Flavour.JAVA, "com.fasterxml.jackson.core:jackson-databind")
        .withFiles(
            Flavour.SPRING,
            "EtcdLock.java",
            "EtcdLockedWork.java",
            "EtcdLockConfiguration.java",
            "EtcdLockTest.java",
            "EtcdLockedWorkTest.java")
        .needing(
            Flavour.SPRING,
            "org.springframework.boot:spring-boot-starter-actuator",
            "com.fasterxml.jackson.core:jackson-databind")
        .warning(LockWarnings.PAUSED)
        .withMechanism("one at a time", "two clients hold the lock")
        .withMechanism("end with its holder", "a crashed holder keeps the lock forever")
        .withMechanism("a higher token each time", "old tokens are accepted")
        .withMechanism("leave no lease behind", "each failed attempt leaks a lease in etcd")
        .withMechanism(
            "notice that the lease is gone", "a paused holder continues without the lock")
        .withMechanism(
            "count from before the request", "a holder overestimates its remaining lease")
        .withMechanism(
            "renew while it is needed", "long work continues after another client got the lock")
        .withMechanism("free it after a failure", "a failure blocks the lock until the lease ends")
        .selectedByWord("locks.*.mechanism", "etcd")
        .selectedByWord("leaders.*.mechanism", "etcd");
  }
}
