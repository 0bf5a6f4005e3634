package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PatroniComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "patroni-compose",
            "PostgreSQL with Patroni and etcd, for local development")
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml")
        .withMechanism(
            "commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .withMechanism("a lease that outlasts the retries", "`hasty-election`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("patroni", "postgresql");
  }
}
