package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MongodbCommunityRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "mongodb-community",
            "a MongoDB replica set for the community operator")
        .in(Flavour.DEPLOYMENT, "mongodb.yaml")
        .without("a budget for disruptions", "`disruption-below-quorum`")
        .without("an odd number of members", "`even-membership`")
        .without("members that hold data", "`arbitrated-majority`")
        .without("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .running("mongodb");
  }
}
