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
        .in(Flavour.JAVA, "Fence.java", "FenceTest.java")
        .in(Flavour.PYTHON, "fence.py", "test_fence.py")
        .in(Flavour.GO, "fence.go", "fence_test.go")
        .without("refuse old tokens", "a paused holder overwrites the writes of its successor")
        .without("remember over a restart", "a stale holder writes after the resource restarts")
        .after("locks.*.purpose", "correctness")
        .after("leaders.*.purpose", "correctness")
        .after("leaders.*.two-at-once", "corruption")
        .after("schedules.*.purpose", "correctness");
  }
}
