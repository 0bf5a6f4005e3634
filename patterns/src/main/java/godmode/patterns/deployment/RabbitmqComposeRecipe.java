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
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml", "rabbitmq.conf")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("rabbitmq");
  }
}
