package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class FencedWriteRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK, "fenced-write", "rejects database writes from stale lock holders")
        .withFiles(Flavour.JAVA, "FencedWrites.java", "fence.sql", "FencedWritesTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .withFiles(
            Flavour.SPRING,
            "FencedWrites.java",
            "FenceConfiguration.java",
            "fence.sql",
            "FencedWritesTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-jdbc")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .withMechanism(
            "refuse old tokens", "a paused holder overwrites the writes of its successor")
        .withMechanism(
            "remember the highest", "a stale holder writes, because the newer token is not stored")
        .withMechanism(
            "check in the transaction", "a holder that pauses after the check still writes")
        .withMechanism("each resource for itself", "the tokens of two resources block each other")
        .selectedBy("locks.*.purpose", "correctness")
        .selectedBy("leaders.*.purpose", "correctness")
        .selectedBy("leaders.*.two-at-once", "corruption")
        .selectedBy("schedules.*.purpose", "correctness");
  }
}
