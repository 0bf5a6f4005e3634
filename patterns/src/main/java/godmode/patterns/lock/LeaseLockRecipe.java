package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class LeaseLockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK, "lease-lock", "a lock that expires unless renewed, with a fencing token")
        .withFiles(Flavour.JAVA, "LeaseLock.java", "LeaseLockTest.java")
        .withFiles(Flavour.PYTHON, "lease_lock.py", "test_lease_lock.py")
        .withFiles(Flavour.GO, "lease_lock.go", "lease_lock_test.go")
        .warning(LockWarnings.PAUSED)
        .withMechanism("wait for the end of the lease", "two clients hold the lock")
        .withMechanism("end without renewal", "a crashed holder keeps the lock forever")
        .withMechanism("a higher token each time", "a resource cannot identify the current holder")
        .withMechanism("touch nothing of the next holder", "a paused holder takes the lock back")
        .withMechanism("change only what was read", "two concurrent requests both get the lock")
        .withMechanism(
            "count on when it is free", "a token is issued twice, and the old holder is accepted");
  }
}
