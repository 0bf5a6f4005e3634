package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class GCounterRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.CRDT, "g-counter", "a replicated counter that only increases")
        .withFiles(Flavour.JAVA, "GrowOnlyCounter.java", "GrowOnlyCounterTest.java")
        .withFiles(Flavour.PYTHON, "g_counter.py", "test_g_counter.py")
        .withFiles(Flavour.GO, "g_counter.go", "g_counter_test.go")
        .withMechanism("the highest of each replica", "a duplicate message is counted twice")
        .selectedBy("data.*.conflicts.strategy", "crdt");
  }
}
