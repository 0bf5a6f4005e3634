package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PostgresqlCrunchyRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "postgresql-crunchy", "PostgreSQL for the Crunchy Data operator")
        .in(Flavour.DEPLOYMENT, "postgresql.yaml")
        .without("commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .without("commits that are on the disk", "`unsynced-writes`")
        .running("patroni", "postgresql");
  }
}
