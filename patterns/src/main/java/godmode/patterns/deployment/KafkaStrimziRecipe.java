package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class KafkaStrimziRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "kafka-strimzi",
            "Kafka with an example topic, for the Strimzi operator")
        .withFiles(Flavour.DEPLOYMENT, "kafka.yaml")
        .withMechanism("three copies", "`single-copy`, `min-isr-without-spare`")
        .withMechanism("a spare copy", "`min-isr-without-spare`")
        .withMechanism("leaders that have every record", "`unclean-leader-election`")
        .selectedByTechnology("kafka");
  }
}
