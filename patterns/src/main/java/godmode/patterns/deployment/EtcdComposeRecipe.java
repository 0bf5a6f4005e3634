package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class EtcdComposeRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "etcd-compose",
            "etcd for local development, with production settings")
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml")
        .withMechanism(
            "as many members as there are peers", "`mismatched-peers`, `even-membership`")
        .withMechanism("a volume for each member", "`volatile-store`")
        .selectedByTechnology("etcd");
  }
}
