package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class NatsComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "nats-compose", "NATS with JetStream, for local development")
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("nats");
  }
}
