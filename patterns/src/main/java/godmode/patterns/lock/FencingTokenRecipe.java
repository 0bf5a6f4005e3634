package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class FencingTokenRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK,
            "fencing-token",
            "rejects writes from a lock holder whose lease expired during a pause")
        .withFiles(Flavour.JAVA, "Fence.java", "FenceTest.java")
        .withFiles(Flavour.PYTHON, "fence.py", "test_fence.py")
        .withFiles(Flavour.GO, "fence.go", "fence_test.go")
        .withMechanism(
            "refuse old tokens", "a paused holder overwrites the writes of its successor")
        .withMechanism(
            "remember over a restart", "a stale holder writes after the resource restarts")
        .selectedBy("locks.*.purpose", "correctness")
        .selectedBy("leaders.*.purpose", "correctness")
        .selectedBy("leaders.*.two-at-once", "corruption")
        .selectedBy("schedules.*.purpose", "correctness");
  }
}
