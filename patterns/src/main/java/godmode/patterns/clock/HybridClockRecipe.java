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
        .called("hlc")
        .in(Flavour.JAVA, "HybridClock.java", "HybridClockTest.java")
        .in(Flavour.PYTHON, "hybrid_clock.py", "test_hybrid_clock.py")
        .in(Flavour.GO, "hybrid_clock.go", "hybrid_clock_test.go")
        .without("never go back", "timestamps go backward when the clock is set back")
        .without("follow what was heard", "an effect gets an earlier timestamp than its cause")
        .without("refuse broken clocks", "one wrong clock pushes all other clocks forward")
        .after("clocks.synchronised", "unmonitored", "unknown");
  }
}
