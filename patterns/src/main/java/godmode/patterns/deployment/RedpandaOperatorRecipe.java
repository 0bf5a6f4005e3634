package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RedpandaOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.DEPLOYMENT, "redpanda-operator", "Redpanda for its operator")
        .withFiles(Flavour.DEPLOYMENT, "redpanda.yaml")
        .withMechanism("three copies", "`single-copy`")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism("one broker on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a volume for each broker", "`volatile-store`")
        .selectedByTechnology("redpanda");
  }
}
