package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class EtcdKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "etcd-kubernetes",
            "etcd as a StatefulSet with topology spread and a disruption budget")
        .withFiles(Flavour.DEPLOYMENT, "etcd.yaml")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism(
            "as many members as there are peers", "`mismatched-peers`, `even-membership`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("etcd");
  }
}
