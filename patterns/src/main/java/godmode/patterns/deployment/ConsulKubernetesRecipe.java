package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ConsulKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.DEPLOYMENT, "consul-kubernetes", "Consul servers as a StatefulSet")
        .withFiles(Flavour.DEPLOYMENT, "consul.yaml")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("consul");
  }
}
