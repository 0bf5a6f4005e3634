package godmode.patterns.deployment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class MysqlOperatorRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.DEPLOYMENT,
            "mysql-operator",
            "MySQL with Group Replication, for the MySQL operator")
        .withFiles(Flavour.DEPLOYMENT, "mysql.yaml")
        .withMechanism("an odd number of members", "`even-membership`")
        .withMechanism("one member on each node", "`node-quorum-loss`, `zone-quorum-loss`")
        .selectedByTechnology("mysql-group-replication", "mysql");
  }
}
