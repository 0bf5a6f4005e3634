package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RabbitmqComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "rabbitmq-compose",
            "RabbitMQ with quorum queues, for local development")
        .in(Flavour.DEPLOYMENT, "compose.yaml", "rabbitmq.conf")
        .without("an odd number of members", "`even-membership`")
        .without("a volume for each member", "`volatile-store`")
        .running("rabbitmq");
  }
}
