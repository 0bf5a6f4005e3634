package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class VitessOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "vitess-operator",
            "Vitess in three cells, for the PlanetScale operator")
        .withFiles(Flavour.DEPLOYMENT, "vitess.yaml")
        .withMechanism(
            "commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .withMechanism("a spare tablet", "`synchronous-without-spare`")
        .selectedByTechnology("vitess");
  }
}
