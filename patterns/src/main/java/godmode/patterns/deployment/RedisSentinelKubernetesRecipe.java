package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class RedisSentinelKubernetesRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "redis-sentinel-kubernetes", "Redis with Sentinel as StatefulSets")
        .in(Flavour.DEPLOYMENT, "redis.yaml")
        .without("a primary that nobody hears takes no writes", "`lossy-failover`")
        .without("a majority of the Sentinels agrees", "`unsound-sentinel-quorum`")
        .without("enough Sentinels for a majority", "`unsound-sentinel-quorum`")
        .without("a volume for each member", "`emptied-replicas`")
        .running("redis");
  }
}
