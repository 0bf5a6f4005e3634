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
        .withFiles(Flavour.DEPLOYMENT, "redis.yaml")
        .withMechanism("a primary that nobody hears takes no writes", "`lossy-failover`")
        .withMechanism("a majority of the Sentinels agrees", "`unsound-sentinel-quorum`")
        .withMechanism("enough Sentinels for a majority", "`unsound-sentinel-quorum`")
        .withMechanism("a volume for each member", "`emptied-replicas`")
        .selectedByTechnology("redis");
  }
}
