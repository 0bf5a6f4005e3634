package godmode.patterns.lock;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for the Redlock algorithm. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class RedlockRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.LOCK,
            "redlock",
            "a best-effort lock across several Redis servers; cannot protect data")
        .withFiles(Flavour.JAVA, "Redlock.java", "RedlockTest.java")
        .warning(
            "it cannot guarantee mutual exclusion: a pause, a clock jump or a server that lost its data can cause two holders, and there is no fencing token; to protect data, use etcd-lock, zookeeper-lock or postgres-lock with fenced-write")
        .withMechanism(
            "ask for a majority", "two clients that reach different servers both get the lock")
        .withMechanism(
            "delete only one's own", "a paused holder releases the lock of its successor")
        .withMechanism(
            "count from before the first request", "a holder overestimates its remaining lease")
        .withMechanism(
            "allow for clocks that run faster",
            "a server grants the lock again while its holder continues")
        .withMechanism(
            "free what was not enough", "a failed attempt blocks everybody until the lease ends")
        .selectedByWord("locks.*.mechanism", "redlock");
  }
}
