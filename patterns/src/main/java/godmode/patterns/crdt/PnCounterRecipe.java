package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PnCounterRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT, "pn-counter", "a replicated counter that increases and decreases")
        .withFiles(Flavour.JAVA, "PositiveNegativeCounter.java", "PositiveNegativeCounterTest.java")
        .withFiles(Flavour.PYTHON, "pn_counter.py", "test_pn_counter.py")
        .withFiles(Flavour.GO, "pn_counter.go", "pn_counter_test.go")
        .withMechanism("the highest of each replica", "a duplicate message is counted twice")
        .withMechanism("count what is taken apart", "an old message undoes a decrement")
        .selectedBy("data.*.conflicts.strategy", "crdt");
  }
}
