package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class OrSetRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT,
            "or-set",
            "a replicated set in which an addition wins over a concurrent removal")
        .withFiles(Flavour.JAVA, "ObservedRemoveSet.java", "ObservedRemoveSetTest.java")
        .withFiles(Flavour.PYTHON, "or_set.py", "test_or_set.py")
        .withFiles(Flavour.GO, "or_set.go", "or_set_test.go")
        .withMechanism("remember what was removed", "an old message restores a removed key")
        .withMechanism("keep what was not seen", "one side of a partition loses its additions")
        .selectedBy("data.*.conflicts.strategy", "crdt");
  }
}
