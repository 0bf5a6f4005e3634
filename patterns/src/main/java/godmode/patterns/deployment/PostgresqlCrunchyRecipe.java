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
        .withFiles(Flavour.DEPLOYMENT, "postgresql.yaml")
        .withMechanism(
            "commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .withMechanism("commits that are on the disk", "`unsynced-writes`")
        .selectedByTechnology("patroni", "postgresql");
  }
}
