package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class CockroachdbOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "cockroachdb-operator",
            "CockroachDB for the original operator, which supports up to v27.2")
        .withFiles(Flavour.DEPLOYMENT, "cockroachdb.yaml")
        .withMechanism("enough nodes for a majority", "`single-copy`")
        .selectedByTechnology("cockroachdb");
  }
}
