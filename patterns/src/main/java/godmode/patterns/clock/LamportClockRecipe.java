package godmode.patterns.clock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class LamportClockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CLOCK,
            "lamport-clock",
            "a logical clock that orders every event after its causes")
        .withFiles(Flavour.JAVA, "LamportClock.java", "LamportClockTest.java")
        .withFiles(Flavour.PYTHON, "lamport_clock.py", "test_lamport_clock.py")
        .withFiles(Flavour.GO, "lamport_clock.go", "lamport_clock_test.go")
        .withMechanism("count every event", "two events of one process get the same number")
        .withMechanism("follow what was heard", "an effect gets a lower number than its cause")
        .withMechanism(
            "break ties alike everywhere", "one of two events with the same number is lost");
  }
}
