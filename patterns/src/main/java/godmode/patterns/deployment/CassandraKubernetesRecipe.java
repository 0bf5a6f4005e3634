package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class CassandraKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "cassandra-kubernetes",
            "Cassandra as a StatefulSet with topology spread and a disruption budget")
        .withFiles(Flavour.DEPLOYMENT, "cassandra.yaml")
        .withMechanism("as many nodes as copies", "`single-copy`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("cassandra");
  }
}
