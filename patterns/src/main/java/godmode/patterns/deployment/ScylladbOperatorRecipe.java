package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class ScylladbOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT, "scylladb-operator", "ScyllaDB in three racks, for its operator")
        .withFiles(Flavour.DEPLOYMENT, "scylladb.yaml")
        .withMechanism("as many nodes as copies", "`single-copy`")
        .selectedByTechnology("scylladb");
  }
}
