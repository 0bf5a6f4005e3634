package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.server.settings.ServerSettingsReader;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Counts the Sentinels that monitor a Redis server, as sidecars or in separate pods. Nothing is
 * reported if the monitored server is ambiguous.
 */
@AutoService(Detector.class)
public final class SentinelsDetector implements Detector {
  /**
   * Sentinels in the pods of one workload.
   *
   * @param count pods; each has one
   */
  private record Group(Workload workload, int count, SourceLocation at) {}

  @Override
  public String id() {
    return "kubernetes-sentinels";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      List<Workload> servers = new ArrayList<>();
      List<Group> groups = new ArrayList<>();
      boolean counted = true;
      for (KubernetesObject object : unit.objects()) {
        Optional<Workload> workload = cluster.workload(object).filter(one -> !one.isJob());
        if (workload.isEmpty()) {
          continue;
        }
        for (ConfigNode container : PodSpecs.containers(object)) {
          Workload part = workload.get().in(container, known);
          if (ContainerProducts.isSentinel(part.product())) {
            Optional<Group> group = group(part, container);
            group.ifPresent(groups::add);
            counted &= group.isPresent();
          } else if (ContainerProducts.isRedis(part.product())) {
            servers.add(workload.get());
          }
        }
      }
      Optional<Workload> watched = watched(servers, groups);
      if (watched.isPresent() && counted) {
        report(watched.get(), groups, cluster, sink.of(id(), unit.source()));
      }
    }
  }

  private static Optional<Group> group(Workload workload, ConfigNode container) {
    KubernetesObject object = workload.object();
    if (object.kind().equals("DaemonSet")) {
      return Optional.empty();
    }
    Optional<ConfigNode> replicas = object.root().get("spec.replicas");
    Optional<Long> number = replicas.isEmpty() ? Optional.of(1L) : replicas.get().number();
    SourceLocation at = replicas.map(ConfigNode::place).orElse(container.place());
    return number.filter(n -> n > 0 && n < 100).map(n -> new Group(workload, n.intValue(), at));
  }

  /** The server beside a Sentinel, or the only one there is. */
  private static Optional<Workload> watched(List<Workload> servers, List<Group> groups) {
    List<String> beside =
        groups.stream()
            .map(group -> group.workload().name())
            .filter(name -> servers.stream().anyMatch(server -> server.name().equals(name)))
            .distinct()
            .toList();
    return servers.stream()
        .filter(server -> beside.isEmpty() ? servers.size() == 1 : beside.contains(server.name()))
        .filter(server -> beside.size() < 2 && !groups.isEmpty())
        .findFirst();
  }

  private static void report(
      Workload watched,
      List<Group> groups,
      ObjectReferenceResolver cluster,
      EvidenceSink.Scoped out) {
    // Where most of them are deployed is where their number would be changed.
    Group last = groups.get(groups.size() - 1);
    SourceLocation at =
        groups.stream()
            .filter(group -> !group.workload().name().equals(watched.name()))
            .findFirst()
            .orElse(last)
            .at();
    int count = groups.stream().mapToInt(Group::count).sum();
    out.stated(
        new AttributeSeen(watched.name(), ObservedValue.stated(Attributes.SENTINELS, count, at)),
        at);
    for (Group group : groups) {

      for (ObservedValue<?> observed :
          ServerSettingsReader.of("redis", cluster.settings(group.workload())).values()) {
        if (observed.attribute().equals(Attributes.SENTINEL_QUORUM)) {
          out.stated(new AttributeSeen(watched.name(), observed), observed.at());
        }
      }
    }
  }
}
