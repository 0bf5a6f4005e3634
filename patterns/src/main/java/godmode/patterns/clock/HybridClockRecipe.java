package godmode.patterns.clock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class HybridClockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CLOCK,
            "hybrid-clock",
            "causally ordered timestamps that stay close to wall-clock time")
        .withAliases("hlc")
        .withFiles(Flavour.JAVA, "HybridClock.java", "HybridClockTest.java")
        .withFiles(Flavour.PYTHON, "hybrid_clock.py", "test_hybrid_clock.py")
        .withFiles(Flavour.GO, "hybrid_clock.go", "hybrid_clock_test.go")
        .withMechanism("never go back", "timestamps go backward when the clock is set back")
        .withMechanism(
            "follow what was heard", "an effect gets an earlier timestamp than its cause")
        .withMechanism("refuse broken clocks", "one wrong clock pushes all other clocks forward")
        .selectedBy("clocks.synchronised", "unmonitored", "unknown");
  }
}
