package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RedisLockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK,
            "redis-lock",
            "a best-effort lock that avoids duplicate work but cannot protect data")
        .withFiles(Flavour.JAVA, "RedisLock.java", "RedisLockTest.java")
        .withFiles(
            Flavour.SPRING,
            "RedisLock.java",
            "RedisLockedWork.java",
            "RedisLockConfiguration.java",
            "RedisLockTest.java",
            "RedisLockedWorkTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-data-redis")
        .warning(
            "two clients can hold it during a Redis failover or while a holder is paused: it avoids duplicate work, but does not protect data")
        .withMechanism("one at a time", "two clients hold the lock, without any fault")
        .withMechanism("expire", "a crashed holder keeps the lock forever")
        .withMechanism(
            "a value of its own", "a holder cannot tell its lock from that of its successor")
        .withMechanism(
            "delete only one's own", "a paused holder releases the lock of its successor")
        .withMechanism("prolong only one's own", "a paused holder renews the lock of its successor")
        .withMechanism(
            "count from before the request", "a holder overestimates its remaining lease")
        .withMechanism(
            "renew while it is needed", "long work continues after another client got the lock")
        .withMechanism("free it after a failure", "a failure blocks the lock until the lease ends")
        .withMechanism(
            "tell failures as the lock expects them", "one lost response stops all renewals")
        .selectedByWord("locks.*.mechanism", "redis");
  }
}
