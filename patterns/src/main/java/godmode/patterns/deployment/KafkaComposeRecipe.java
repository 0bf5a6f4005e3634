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
        .in(Flavour.DEPLOYMENT, "compose.yaml")
        .without("three copies", "`single-copy`, `min-isr-without-spare`")
        .without("a spare copy", "`min-isr-without-spare`")
        .without("leaders that have every record", "`unclean-leader-election`")
        .without("a volume for each broker", "`volatile-store`")
        .running("kafka");
  }
}
