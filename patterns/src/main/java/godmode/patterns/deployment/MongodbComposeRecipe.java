package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MongodbComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "mongodb-compose", "a MongoDB replica set for local development")
        .in(Flavour.DEPLOYMENT, "compose.yaml")
        .without("a volume for each member", "`volatile-store`")
        .running("mongodb");
  }
}
