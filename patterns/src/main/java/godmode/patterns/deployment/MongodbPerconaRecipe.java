package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MongodbPerconaRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "mongodb-percona", "a MongoDB replica set for the Percona operator")
        .withFiles(Flavour.DEPLOYMENT, "mongodb.yaml")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("members that hold data", "`arbitrated-majority`")
        .withMechanism("one member on each node", "`node-quorum-loss`")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .selectedByTechnology("mongodb");
  }
}
