package godmode.patterns.transaction;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a saga with a database-backed orchestrator. Each mechanism names
 * a safeguard in the generated code, and what goes wrong without it. The {@code selectedBy} calls
 * give a path in the design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class OrchestratedSagaRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.TRANSACTION,
            "orchestrated-saga",
            "a saga stored in a database, which any instance can resume")
        .withFiles(Flavour.JAVA, "SagaOrchestrator.java", "saga.sql", "SagaOrchestratorTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .withFiles(
            Flavour.SPRING,
            "SagaOrchestrator.java",
            "SagaConfiguration.java",
            "saga.sql",
            "SagaOrchestratorTest.java")
        .needing(Flavour.SPRING, "org.springframework.boot:spring-boot-starter-jdbc")
        .needing(Flavour.SPRING, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.SPRING, Scope.TEST, "com.h2database:h2")
        .warning(
            "sagas have no isolation: each step is visible before the saga ends, even if it is compensated later")
        .withMechanism("refuse without a transaction", "a crash leaves the change without its saga")
        .withMechanism("one at a time", "two instances run the same saga at once")
        .withMechanism("take over from the dead", "a saga is stuck after its instance crashes")
        .withMechanism(
            "stop when overtaken", "a paused instance compensates a saga that has succeeded")
        .withMechanism("send the number along", "a late call takes effect after its compensation")
        .withMechanism("do not repeat what is done", "every takeover starts at the first step")
        .withMechanism(
            "undo what may have happened", "a step whose response was lost is not compensated")
        .withMechanism(
            "remember that it failed",
            "after a crash during compensation, the next instance continues forward")
        .withMechanism("try an undo again", "a failed compensation is never retried")
        .withMechanism("go on past a failing undo", "one failing compensation blocks the others")
        .selectedByWord("choices.*.chosen", "saga");
  }
}
