package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PostgresqlZalandoRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "postgresql-zalando", "PostgreSQL for the Zalando operator")
        .withFiles(Flavour.DEPLOYMENT, "postgresql.yaml")
        .withMechanism(
            "commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .withMechanism("a lease that outlasts the retries", "`hasty-election`")
        .selectedByTechnology("patroni", "postgresql");
  }
}
