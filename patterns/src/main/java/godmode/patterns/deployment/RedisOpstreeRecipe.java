package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RedisOpstreeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "redis-opstree", "Redis with Sentinel, for the Opstree operator")
        .withFiles(Flavour.DEPLOYMENT, "redis.yaml")
        .withMechanism("a primary that nobody hears takes no writes", "`lossy-failover`")
        .withMechanism("enough Sentinels for a majority", "`unsound-sentinel-quorum`")
        .withMechanism("a majority of the Sentinels agrees", "`unsound-sentinel-quorum`")
        .selectedByTechnology("redis");
  }
}
