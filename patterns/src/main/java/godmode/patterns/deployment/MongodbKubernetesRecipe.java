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
        .withFiles(Flavour.DEPLOYMENT, "mongodb.yaml")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .withMechanism("members that hold data", "`arbitrated-majority`")
        .selectedByTechnology("mongodb");
  }
}
