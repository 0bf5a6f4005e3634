package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class InfinispanOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.DEPLOYMENT, "infinispan-operator", "Infinispan for its operator")
        .withFiles(Flavour.DEPLOYMENT, "infinispan.yaml")
        .withMechanism("one side of a partition stops", "`two-sided-writes`")
        .selectedByTechnology("infinispan");
  }
}
