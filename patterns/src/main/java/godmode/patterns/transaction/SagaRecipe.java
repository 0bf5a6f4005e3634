package godmode.patterns.transaction;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a saga. Each mechanism names a safeguard in the generated code,
 * and what goes wrong without it. The {@code selectedBy} calls give a path in the design record,
 * and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class SagaRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.TRANSACTION,
            "saga",
            "compensates completed steps when one fails, even across crashes")
        .withFiles(Flavour.JAVA, "Saga.java", "SagaTest.java")
        .withFiles(Flavour.PYTHON, "saga.py", "test_saga.py")
        .withFiles(Flavour.GO, "saga.go", "saga_test.go")
        .warning(
            "sagas have no isolation: each step is visible before the saga ends, even if it is compensated later")
        .withMechanism(
            "undo what may have happened", "a step whose response was lost is not compensated")
        .withMechanism(
            "remember that it failed",
            "after a crash during compensation, the saga continues forward")
        .withMechanism("do not repeat what is done", "every restart starts at the first step")
        .withMechanism(
            "undo in reverse order", "a step is compensated before the steps that depend on it")
        .withMechanism("ignore half an entry", "a torn log entry counts as a completed step")
        .withMechanism("go on past a failing undo", "one failing compensation blocks the others")
        .selectedByWord("choices.*.chosen", "saga");
  }
}
