package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MvRegisterRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT,
            "mv-register",
            "a replicated value that keeps concurrent writes until they are resolved")
        .withFiles(Flavour.JAVA, "MultiValueRegister.java", "MultiValueRegisterTest.java")
        .withFiles(Flavour.PYTHON, "mv_register.py", "test_mv_register.py")
        .withFiles(Flavour.GO, "mv_register.go", "mv_register_test.go")
        .withMechanism("keep concurrent writes", "one side of a partition loses its writes")
        .withMechanism("replace what was seen", "overwritten values return")
        .withMechanism("remember what was replaced", "overwritten values return")
        .selectedBy("data.*.conflicts.strategy", "crdt");
  }
}
