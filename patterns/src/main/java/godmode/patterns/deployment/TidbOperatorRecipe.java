package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class TidbOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.DEPLOYMENT, "tidb-operator", "TiDB for its operator")
        .withFiles(Flavour.DEPLOYMENT, "tidb.yaml")
        .withMechanism("three copies", "`single-copy`")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .selectedByTechnology("tidb");
  }
}
