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
        .in(Flavour.DEPLOYMENT, "mongodb.yaml")
        .without("an odd number of members", "`even-membership`")
        .without("members that hold data", "`arbitrated-majority`")
        .without("one member on each node", "`node-quorum-loss`")
        .without("a budget for disruptions", "`disruption-below-quorum`")
        .running("mongodb");
  }
}
