package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ElasticsearchEckRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "elasticsearch-eck", "Elasticsearch for the Elastic operator (ECK)")
        .withFiles(Flavour.DEPLOYMENT, "elasticsearch.yaml")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism(
            "one node of the cluster on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .selectedByTechnology("elasticsearch");
  }
}
