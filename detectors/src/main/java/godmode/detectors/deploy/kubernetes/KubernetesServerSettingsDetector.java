package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ClusterSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.detectors.Detector;
import godmode.detectors.server.settings.FactsFromSettings;
import godmode.detectors.server.settings.ServerSettingsReader;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.List;

/** Reports server settings: replication factors, quorums and membership lists. */
@AutoService(Detector.class)
public final class KubernetesServerSettingsDetector implements Detector {
  @Override
  public String id() {
    return "kubernetes-settings";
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
            .ifPresent(
                workload ->
                    workload
                        .technology()
                        .ifPresent(technology -> settings(workload, technology, cluster, out)));
      }
    }
  }

  private static void settings(
      Workload workload,
      Technology technology,
      ObjectReferenceResolver cluster,
      EvidenceSink.Scoped out) {
    FactsFromSettings reading =
        ServerSettingsReader.of(technology, cluster.settings(workload), workload.object().at());
    reading.report(workload.name(), out);
    List<String> members =
        reading.peers().stream()
            .map(cluster::name)
            .map(name -> cluster.target(name).map(Workload::name).orElse(name))
            .distinct()
            .toList();
    if (members.size() > 1 && members.stream().allMatch(cluster::knows)) {
      out.stated(new ClusterSeen(technology.id(), members), workload.object().at());
    }
  }
}
