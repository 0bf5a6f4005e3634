package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MongodbKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "mongodb-kubernetes", "a MongoDB replica set as a StatefulSet")
        .in(Flavour.DEPLOYMENT, "mongodb.yaml")
        .without("a budget for disruptions", "`disruption-below-quorum`")
        .without("an odd number of members", "`even-membership`")
        .without("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .without("a volume for each member", "`volatile-store`")
        .without("members that hold data", "`arbitrated-majority`")
        .running("mongodb");
  }
}
