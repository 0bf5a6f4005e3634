package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class LwwRegisterRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT,
            "lww-register",
            "a replicated value in which the last write wins, despite clock skew")
        .withAliases("last-writer-wins")
        .withFiles(Flavour.JAVA, "LastWriterWinsRegister.java", "LastWriterWinsRegisterTest.java")
        .withFiles(Flavour.PYTHON, "lww_register.py", "test_lww_register.py")
        .withFiles(Flavour.GO, "lww_register.go", "lww_register_test.go")
        .withMechanism("stamp above what was seen", "writes from a slow clock are lost")
        .withMechanism("break ties alike everywhere", "replicas never converge")
        .selectedBy("data.*.conflicts.strategy", "last-writer-wins");
  }
}
