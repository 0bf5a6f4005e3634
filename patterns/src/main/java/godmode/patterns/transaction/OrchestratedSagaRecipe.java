package godmode.patterns.transaction;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class OrchestratedSagaRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.TRANSACTION,
            "orchestrated-saga",
            "a saga stored in a database, which any instance can resume")
        .in(Flavour.JAVA, "SagaOrchestrator.java", "saga.sql", "SagaOrchestratorTest.java")
        .needing(Flavour.JAVA, Scope.RUNTIME, "org.postgresql:postgresql")
        .needing(Flavour.JAVA, Scope.TEST, "com.h2database:h2")
        .in(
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
        .without("refuse without a transaction", "a crash leaves the change without its saga")
        .without("one at a time", "two instances run the same saga at once")
        .without("take over from the dead", "a saga is stuck after its instance crashes")
        .without("stop when overtaken", "a paused instance compensates a saga that has succeeded")
        .without("send the number along", "a late call takes effect after its compensation")
        .without("do not repeat what is done", "every takeover starts at the first step")
        .without("undo what may have happened", "a step whose response was lost is not compensated")
        .without(
            "remember that it failed",
            "after a crash during compensation, the next instance continues forward")
        .without("try an undo again", "a failed compensation is never retried")
        .without("go on past a failing undo", "one failing compensation blocks the others")
        .afterWord("choices.*.chosen", "saga");
  }
}
