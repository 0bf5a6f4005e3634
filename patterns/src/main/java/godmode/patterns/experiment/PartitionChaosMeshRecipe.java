package godmode.patterns.experiment;

import com.google.auto.service.AutoService;
import godmode.patterns.PatternRecipe;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.code.Theme;

@AutoService(PatternRecipe.class)
public final class PartitionChaosMeshRecipe implements PatternRecipe {
  @Override
  public Pattern pattern() {
    return Pattern.named(
            Theme.EXPERIMENT,
            "partition-chaos-mesh",
            "injects partitions, delay and packet loss on Kubernetes with Chaos Mesh")
        .withFiles(
            Flavour.DEPLOYMENT,
            "one-member.yaml",
            "halves.yaml",
            "one-way.yaml",
            "delay.yaml",
            "loss.yaml",
            "schedule.yaml",
            "experiment.sh")
        .withMechanism("an end of its own", "the fault remains if the script dies")
        .withMechanism("one run at a time", "a scheduled run overlaps the previous one")
        .withMechanism(
            "sides by the names of pods", "members of one side are cut off from each other")
        .withMechanism(
            "refuses another cluster", "the fault hits whichever cluster kubectl points to")
        .withMechanism("asks before it starts", "a mistyped command cuts the network")
        .withMechanism(
            "a whole cluster before it starts",
            "the fault adds to an existing one, and the majority is lost")
        .withMechanism(
            "waits until the fault is there", "the experiment passes although nothing was cut")
        .withMechanism("heals on exit", "the fault remains after the script stops")
        .withMechanism("what must hold meanwhile", "failing clients go unnoticed")
        .withMechanism("a look at the end", "a member that does not recover goes unnoticed")
        .selectedByTechnology(
            "cassandra",
            "consul",
            "etcd",
            "kafka",
            "mongodb",
            "nats",
            "patroni",
            "rabbitmq",
            "zookeeper");
  }
}
