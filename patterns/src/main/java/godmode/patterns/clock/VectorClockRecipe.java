package godmode.patterns.clock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class VectorClockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CLOCK,
            "vector-clock",
            "detects whether events are causally related or concurrent")
        .withFiles(Flavour.JAVA, "VectorClock.java", "VectorClockTest.java")
        .withFiles(Flavour.PYTHON, "vector_clock.py", "test_vector_clock.py")
        .withFiles(Flavour.GO, "vector_clock.go", "vector_clock_test.go")
        .withMechanism("know what the sender knew", "causes look unrelated to their effects")
        .withMechanism("count every event", "concurrent writes look ordered, and one is lost")
        .withMechanism("say when nobody knows", "concurrent writes look ordered, and one is lost")
        .selectedBy("operations.*.consistency", "causal");
  }
}
