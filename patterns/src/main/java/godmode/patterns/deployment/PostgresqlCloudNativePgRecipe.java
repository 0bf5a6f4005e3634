package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PostgresqlCloudNativePgRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "postgresql-cloudnativepg",
            "PostgreSQL for the CloudNativePG operator")
        .withFiles(Flavour.DEPLOYMENT, "cluster.yaml")
        .withMechanism(
            "commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .withMechanism("a spare standby", "`synchronous-without-spare`")
        .selectedByTechnology("cloudnativepg", "postgresql");
  }
}
