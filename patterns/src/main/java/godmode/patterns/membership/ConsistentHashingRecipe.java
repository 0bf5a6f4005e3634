package godmode.patterns.membership;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

/**
 * Describes the generated code for consistent hashing. Each mechanism names a safeguard in the
 * generated code, and what goes wrong without it. The {@code selectedBy} calls give a path in the
 * design record, and the answers there that call for this pattern.
 */
@AutoService(PatternRecipe.class)
public final class ConsistentHashingRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.MEMBERSHIP,
            "consistent-hashing",
            "maps keys to nodes, and moves few keys when nodes join or leave")
        .withAliases("hash-ring")
        .withFiles(Flavour.JAVA, "ConsistentHashing.java", "ConsistentHashingTest.java")
        .withFiles(Flavour.PYTHON, "consistent_hashing.py", "test_consistent_hashing.py")
        .withMechanism("the ring", "removing a node moves the keys of other nodes")
        .withMechanism("many points for each node", "one node gets several times its share")
        .withMechanism("copies on different nodes", "the loss of one node loses several replicas")
        .selectedBy("sharding.strategy", "consistent-hashing");
  }
}
