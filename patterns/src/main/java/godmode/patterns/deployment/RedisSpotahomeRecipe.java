package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RedisSpotahomeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "redis-spotahome",
            "Redis with Sentinel, for the Spotahome operator (unmaintained)")
        .withFiles(Flavour.DEPLOYMENT, "redis.yaml")
        .withMechanism("enough Sentinels for a majority", "`unsound-sentinel-quorum`")
        .withMechanism("a primary that nobody hears takes no writes", "`lossy-failover`")
        .selectedByTechnology("redis");
  }
}
