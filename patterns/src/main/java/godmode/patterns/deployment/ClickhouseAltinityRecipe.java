package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ClickhouseAltinityRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "clickhouse-altinity",
            "ClickHouse with Keeper, for the Altinity operator")
        .withFiles(Flavour.DEPLOYMENT, "clickhouse.yaml")
        .withMechanism("an odd number of Keepers", "`even-membership`")
        .withMechanism("one Keeper on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a copy on each server", "`single-copy`")
        .withMechanism("a volume for each server", "`volatile-store`")
        .selectedByTechnology("clickhouse");
  }
}
