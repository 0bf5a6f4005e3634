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
        .in(Flavour.DEPLOYMENT, "galera.yaml")
        .without("an odd number of members", "`even-membership`")
        .without("one side of a partition stops", "`ignored-quorum`")
        .without("one member on each node", "`node-quorum-loss`")
        .without("a budget for disruptions", "`disruption-below-quorum`")
        .running("galera");
  }
}
