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
        .in(Flavour.DEPLOYMENT, "etcd.yaml")
        .without("a budget for disruptions", "`disruption-below-quorum`")
        .without("as many members as there are peers", "`mismatched-peers`, `even-membership`")
        .without("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .without("a volume for each member", "`volatile-store`")
        .running("etcd");
  }
}
