package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class CassandraK8ssandraRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "cassandra-k8ssandra",
            "Cassandra in three racks, for the K8ssandra operator")
        .withFiles(Flavour.DEPLOYMENT, "cassandra.yaml")
        .withMechanism("as many nodes as copies", "`single-copy`")
        .selectedByTechnology("cassandra");
  }
}
