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
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("mongodb");
  }
}
