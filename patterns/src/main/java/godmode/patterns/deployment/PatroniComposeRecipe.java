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
        .in(Flavour.DEPLOYMENT, "compose.yaml")
        .without("commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .without("a lease that outlasts the retries", "`hasty-election`")
        .without("a volume for each member", "`volatile-store`")
        .running("patroni", "postgresql");
  }
}
