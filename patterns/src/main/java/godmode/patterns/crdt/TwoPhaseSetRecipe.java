package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class TwoPhaseSetRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.CRDT, "2p-set", "a replicated set in which removals are permanent")
        .withFiles(Flavour.JAVA, "TwoPhaseSet.java", "TwoPhaseSetTest.java")
        .withFiles(Flavour.PYTHON, "two_phase_set.py", "test_two_phase_set.py")
        .withFiles(Flavour.GO, "two_phase_set.go", "two_phase_set_test.go")
        .withMechanism("keep what either has", "one side of a partition loses its additions")
        .withMechanism("remember what was removed", "an old message restores a removed key")
        .withMechanism("remove only what was seen", "an early removal blocks the element forever");
  }
}
