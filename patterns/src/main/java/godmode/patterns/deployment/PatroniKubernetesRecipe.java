package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PatroniKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "patroni-kubernetes", "PostgreSQL with Patroni as a StatefulSet")
        .in(Flavour.DEPLOYMENT, "patroni.yaml")
        .without("commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .without("a lease that outlasts the retries", "`hasty-election`")
        .without("commits that are on the disk", "`unsynced-writes`")
        .without("a volume for each member", "`volatile-store`")
        .running("patroni", "postgresql");
  }
}
