package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RedisSentinelComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "redis-sentinel-compose",
            "Redis with Sentinel, for local development")
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml", "sentinel.conf")
        .withMechanism("a primary that nobody hears takes no writes", "`lossy-failover`")
        .withMechanism("enough Sentinels for a majority", "`unsound-sentinel-quorum`")
        .withMechanism("a majority of the Sentinels agrees", "`unsound-sentinel-quorum`")
        .withMechanism("a volume for each member", "`emptied-replicas`")
        .selectedByTechnology("redis");
  }
}
