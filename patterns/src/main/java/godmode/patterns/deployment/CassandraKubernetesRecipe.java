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
        .in(Flavour.DEPLOYMENT, "cassandra.yaml")
        .without("as many nodes as copies", "`single-copy`")
        .without("a volume for each member", "`volatile-store`")
        .running("cassandra");
  }
}
