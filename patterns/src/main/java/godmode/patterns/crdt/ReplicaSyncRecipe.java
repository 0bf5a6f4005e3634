package godmode.patterns.crdt;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ReplicaSyncRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.CRDT, "replica-sync", "synchronizes the replicas of any CRDT over the network")
        .withAliases("anti-entropy")
        .withFiles(Flavour.JAVA, "ReplicaSync.java", "ReplicaSyncTest.java")
        .withFiles(Flavour.PYTHON, "replica_sync.py", "test_replica_sync.py")
        .warning(
            "its TCP transport has no encryption or authentication: use it only in a private network")
        .withMechanism("merge, and replace nothing", "the additions of one side are lost")
        .withMechanism(
            "go on when one is down", "one failed peer blocks the exchange with the others")
        .withMechanism("wait for nobody too long", "one hanging peer stops the exchange forever")
        .withMechanism("learn from the answer", "an unreachable replica never gets updates");
  }
}
