package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class HazelcastOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "hazelcast-operator", "Hazelcast Enterprise for its operator")
        .withFiles(Flavour.DEPLOYMENT, "hazelcast.yaml")
        .withMechanism("one side of a partition stops", "`two-sided-writes`")
        .withMechanism("a majority", "`two-sided-writes`")
        .selectedByTechnology("hazelcast");
  }
}
