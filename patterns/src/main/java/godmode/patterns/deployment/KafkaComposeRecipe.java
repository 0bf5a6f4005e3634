package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class KafkaComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "kafka-compose",
            "Kafka for local development, with production settings")
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml")
        .withMechanism("three copies", "`single-copy`, `min-isr-without-spare`")
        .withMechanism("a spare copy", "`min-isr-without-spare`")
        .withMechanism("leaders that have every record", "`unclean-leader-election`")
        .withMechanism("a volume for each broker", "`volatile-store`")
        .selectedByTechnology("kafka");
  }
}
