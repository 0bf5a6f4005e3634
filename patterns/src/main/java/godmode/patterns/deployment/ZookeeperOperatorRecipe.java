package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ZookeeperOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "zookeeper-operator", "ZooKeeper for the Pravega operator")
        .withFiles(Flavour.DEPLOYMENT, "zookeeper.yaml")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism("volumes that outlive pods", "`volatile-store`")
        .withMechanism("one member on each node", "`node-quorum-loss`")
        .selectedByTechnology("zookeeper");
  }
}
