package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class EtcdOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(Theme.DEPLOYMENT, "etcd-operator", "etcd for the etcd project's operator")
        .withFiles(Flavour.DEPLOYMENT, "etcd.yaml")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("a heartbeat well within the election timeout", "`hasty-election`")
        .selectedByTechnology("etcd");
  }
}
