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
        .in(Flavour.DEPLOYMENT, "elasticsearch.yaml")
        .without("a budget for disruptions", "`disruption-below-quorum`")
        .without("one node of the cluster on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .running("elasticsearch");
  }
}
