package godmode.patterns.experiment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PartitionToxiproxyRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.EXPERIMENT,
            "partition-toxiproxy",
            "injects partitions and delay into a local etcd with Toxiproxy")
        .withFiles(Flavour.DEPLOYMENT, "compose.yaml", "experiment.sh")
        .withMechanism("an end", "an invalid or very long duration keeps the fault in place")
        .withMechanism("both directions", "traffic still flows in one direction")
        .withMechanism("refuses a Docker elsewhere", "the fault hits a remote Docker host")
        .withMechanism("asks before it starts", "a mistyped command cuts the network")
        .withMechanism(
            "a whole cluster before it starts",
            "the fault adds to an existing one, and the majority is lost")
        .withMechanism("heals on exit", "the fault remains after the script stops")
        .withMechanism("what must hold meanwhile", "a split brain or a full outage goes unnoticed")
        .withMechanism("a look at the end", "a member that does not recover goes unnoticed")
        .selectedByTechnology("etcd");
  }
}
