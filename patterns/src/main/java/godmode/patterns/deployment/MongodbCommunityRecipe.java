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
        .withFiles(Flavour.DEPLOYMENT, "mongodb.yaml")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("members that hold data", "`arbitrated-majority`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .selectedByTechnology("mongodb");
  }
}
