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
        .called("anti-entropy")
        .in(Flavour.JAVA, "ReplicaSync.java", "ReplicaSyncTest.java")
        .in(Flavour.PYTHON, "replica_sync.py", "test_replica_sync.py")
        .warning(
            "its TCP transport has no encryption or authentication: use it only in a private network")
        .without("merge, and replace nothing", "the additions of one side are lost")
        .without("go on when one is down", "one failed peer blocks the exchange with the others")
        .without("wait for nobody too long", "one hanging peer stops the exchange forever")
        .without("learn from the answer", "an unreachable replica never gets updates");
  }
}
