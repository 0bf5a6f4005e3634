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
        .withFiles(Flavour.DEPLOYMENT, "patroni.yaml")
        .withMechanism(
            "commits that are on two members", "`lossy-failover`, where nothing may be lost")
        .withMechanism("a lease that outlasts the retries", "`hasty-election`")
        .withMechanism("commits that are on the disk", "`unsynced-writes`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("patroni", "postgresql");
  }
}
