package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class FoundationdbOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "foundationdb-operator",
            "FoundationDB in three zones, for its operator")
        .withFiles(Flavour.DEPLOYMENT, "foundationdb.yaml")
        .withMechanism("two copies", "`single-copy`")
        .withMechanism("a coordinator in each zone", "`node-quorum-loss`")
        .selectedByTechnology("foundationdb");
  }
}
