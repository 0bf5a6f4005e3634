package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class GaleraPerconaRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "galera-percona", "MySQL with Galera, for the Percona operator")
        .withFiles(Flavour.DEPLOYMENT, "galera.yaml")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("one side of a partition stops", "`ignored-quorum`")
        .withMechanism("one member on each node", "`node-quorum-loss`")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .selectedByTechnology("galera");
  }
}
