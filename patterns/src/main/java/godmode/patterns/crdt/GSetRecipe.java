package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class GSetRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.CRDT, "g-set", "a replicated set that only grows")
        .withFiles(Flavour.JAVA, "GrowOnlySet.java", "GrowOnlySetTest.java")
        .withFiles(Flavour.PYTHON, "g_set.py", "test_g_set.py")
        .withFiles(Flavour.GO, "g_set.go", "g_set_test.go")
        .withMechanism("keep what either has", "one side of a partition loses its additions");
  }
}
