package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PostgresLockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK, "postgres-lock", "a lock with a lease and a fencing token in PostgreSQL")
        .withFiles(Flavour.JAVA, "PostgresLock.java", "lock.sql", "PostgresLockTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .withFiles(
            Flavour.SPRING,
            "PostgresLock.java",
            "LockConfiguration.java",
            "lock.sql",
            "PostgresLockTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-jdbc")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .warning(LockWarnings.PAUSED)
        .withMechanism("one at a time", "two clients hold the lock")
        .withMechanism("take over when the time is up", "a crashed holder keeps the lock forever")
        .withMechanism(
            "a higher token each time", "a paused holder cannot be told from its successor")
        .withMechanism("never start over", "tokens from before a release are accepted")
        .withMechanism(
            "touch only what is one's own", "a paused holder releases the lock of its successor")
        .withMechanism(
            "count from before the request", "a holder overestimates its remaining lease")
        .selectedByWord("locks.*.mechanism", "postgres", "postgresql")
        .selectedByWord("leaders.*.mechanism", "postgres", "postgresql");
  }
}
