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
        .in(Flavour.DEPLOYMENT, "foundationdb.yaml")
        .without("two copies", "`single-copy`")
        .without("a coordinator in each zone", "`node-quorum-loss`")
        .running("foundationdb");
  }
}
