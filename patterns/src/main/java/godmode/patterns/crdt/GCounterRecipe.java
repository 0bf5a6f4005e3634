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
        .in(Flavour.JAVA, "GrowOnlyCounter.java", "GrowOnlyCounterTest.java")
        .in(Flavour.PYTHON, "g_counter.py", "test_g_counter.py")
        .in(Flavour.GO, "g_counter.go", "g_counter_test.go")
        .without("the highest of each replica", "a duplicate message is counted twice")
        .after("data.*.conflicts.strategy", "crdt");
  }
}
