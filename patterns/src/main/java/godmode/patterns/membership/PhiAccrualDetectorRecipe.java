package godmode.patterns.membership;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for a phi accrual failure detector. Each mechanism names a safeguard
 * in the generated code, and what goes wrong without it.
 */
@AutoService(PatternRecipe.class)
public final class PhiAccrualDetectorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MEMBERSHIP,
            "phi-accrual-detector",
            "suspects a node when its heartbeats are unusually late")
        .withAliases("failure-detector")
        .withFiles(Flavour.JAVA, "PhiAccrualDetector.java", "PhiAccrualDetectorTest.java")
        .withFiles(Flavour.PYTHON, "phi_accrual_detector.py", "test_phi_accrual_detector.py")
        .withMechanism("learn the intervals", "a slow network looks like a failure")
        .withMechanism("tolerate a pause", "a garbage collection looks like a failure")
        .withMechanism(
            "expect some deviation",
            "after very regular heartbeats, one late heartbeat looks like a failure");
  }
}
