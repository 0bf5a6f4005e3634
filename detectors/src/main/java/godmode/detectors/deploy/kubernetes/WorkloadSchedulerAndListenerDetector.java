package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.server.workload.CeleryRedisQueues;
import godmode.detectors.server.workload.ConnectionLimits;
import godmode.detectors.server.workload.EmbeddedSchedulers;
import godmode.detectors.server.workload.LoopbackAdvertisedAddresses;
import godmode.detectors.server.workload.MemorySizes;
import godmode.detectors.server.workload.ProxyRetries;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects workloads that run their own scheduler, advertise an address to clients, or limit
 * connections.
 */
@AutoService(Detector.class)
public final class WorkloadSchedulerAndListenerDetector implements Detector {
  @Override
  public String id() {
    return "kubernetes-workload-settings";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        cluster
            .workload(object)
            .filter(workload -> !workload.isJob())
            .map(workload -> observed(workload, cluster))
            .orElse(List.of())
            .forEach(one -> out.stated(new AttributeSeen(object.name(), one), one.at()));
      }
    }
  }

  private static List<ObservedValue<?>> observed(
      Workload workload, ObjectReferenceResolver cluster) {
    List<ObservedValue<?>> observed = new ArrayList<>();
    List<String> command = new ArrayList<>();
    Optional<SourceLocation> at = Optional.empty();
    for (String field : List.of("command", "args")) {
      Optional<ConfigNode> words = workload.container().at(field);
      at = at.or(() -> words.map(ConfigNode::place));
      words.stream()
          .flatMap(list -> list.items().stream())
          .flatMap(word -> Stream.of(word.written().split("\\s+", -1)))
          .forEach(command::add);
    }
    SourceLocation place = at.orElseGet(() -> workload.object().at());
    EmbeddedSchedulers.in(command)
        .map(what -> ObservedValue.stated(Attributes.EMBEDDED_SCHEDULER, what, place))
        .ifPresent(observed::add);
    EmbeddedSchedulers.processes(command)
        .map(number -> ObservedValue.stated(Attributes.PROCESSES, number, place))
        .ifPresent(observed::add);
    ConnectionLimits.pool(MainContainerSettings.environment(workload, cluster))
        .ifPresent(observed::add);
    observed.addAll(CeleryRedisQueues.in(MainContainerSettings.environment(workload, cluster)));
    ProxyRetries.in(cluster.settings(workload)).ifPresent(observed::add);
    Optional<ObservedValue<Integer>> limit =
        workload
            .container()
            .get("resources.limits.memory")
            .flatMap(value -> MemorySizes.limit(value.written(), value.place()));
    if (limit.isPresent()) {
      MemorySizes.own(cluster.settings(workload))
          .ifPresent(own -> observed.addAll(List.of(limit.get(), own)));
    }
    String technology = workload.technology().map(Technology::id).orElse("");
    if (!technology.isEmpty() && cluster.isServed(workload)) {
      LoopbackAdvertisedAddresses.unreachableOnAllPorts(
              technology, cluster.settings(workload), ports(workload))
          .ifPresent(observed::add);
      ConnectionLimits.of(technology, cluster.settings(workload), workload.object().at())
          .ifPresent(observed::add);
    }
    return observed;
  }

  private static Set<Integer> ports(Workload workload) {
    Set<Integer> ports = new TreeSet<>();
    workload.container().at("ports").map(ConfigNode::items).orElse(List.of()).stream()
        .flatMap(port -> port.at("containerPort").stream())
        .flatMap(port -> port.number().stream())
        .forEach(port -> ports.add(port.intValue()));
    return ports;
  }
}
