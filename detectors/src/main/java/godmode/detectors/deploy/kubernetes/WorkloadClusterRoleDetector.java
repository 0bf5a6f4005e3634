package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.EvidenceSink;
import godmode.detectors.Detector;
import godmode.detectors.server.role.ClusterRoles;
import godmode.detectors.server.role.RedisShards;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Workloads that play different roles in one cluster. */
@AutoService(Detector.class)
public final class WorkloadClusterRoleDetector implements Detector {
  @Override
  public String id() {
    return "kubernetes-roles";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      Map<String, List<ClusterRoles.Server>> byNamespace = new TreeMap<>();
      for (Workload workload : cluster.servers()) {
        if (ContainerProducts.isRedis(workload.product())) {
          RedisShards.createdBy(List.of(), cluster.settings(workload))
              .map(RedisShards::facts)
              .orElse(List.of())
              .forEach(fact -> sink.of(id(), unit.source()).attribute(workload.name(), fact));
        }
        server(workload, cluster)
            .ifPresent(
                server ->
                    byNamespace
                        .computeIfAbsent(workload.object().namespace(), unused -> new ArrayList<>())
                        .add(server));
      }
      byNamespace
          .values()
          .forEach(servers -> ClusterRoles.state(servers, Set.of(), sink.of(id(), unit.source())));
    }
  }

  static Optional<ClusterRoles.Server> server(Workload workload, ObjectReferenceResolver cluster) {
    return workload
        .technology()
        .filter(Technology::stateful)
        .map(
            technology ->
                new ClusterRoles.Server(
                    workload.name(),
                    technology,
                    cluster.settings(workload),
                    workload.replicas(),
                    workload.object().at()));
  }
}
