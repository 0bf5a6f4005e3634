package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class KafkaKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "kafka-kubernetes",
            "Kafka in KRaft mode (without ZooKeeper) as a StatefulSet")
        .withFiles(Flavour.DEPLOYMENT, "kafka.yaml")
        .withMechanism("a budget for disruptions", "`disruption-below-quorum`")
        .withMechanism("as many members as there are peers", "`mismatched-peers`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .withMechanism("three copies", "`single-copy`, `min-isr-without-spare`")
        .withMechanism("a spare copy", "`min-isr-without-spare`")
        .withMechanism("leaders that have every record", "`unclean-leader-election`")
        .selectedByTechnology("kafka");
  }
}
