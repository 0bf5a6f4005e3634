package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.util.Optional;
import java.util.Set;

/**
 * Detects stores that keep data in a folder of their node although they can be rescheduled. A bare
 * pod without a controller never moves.
 */
@AutoService(Detector.class)
public final class HostPathDetector implements Detector {
  private static final Set<String> STAYS = Set.of("DaemonSet", "Pod");

  @Override
  public String id() {
    return "kubernetes-node-folders";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        cluster
            .workload(object)
            .filter(workload -> !workload.isJob() && !STAYS.contains(object.kind()))
            .filter(workload -> workload.keepsState() && !isPinned(object))
            .flatMap(HostPathDetector::folder)
            .ifPresent(
                observed -> out.stated(new AttributeSeen(object.name(), observed), observed.at()));
      }
    }
  }

  private static Optional<ObservedValue<String>> folder(Workload workload) {
    boolean elsewhere =
        VolumeMount.of(workload).stream()
            .anyMatch(mount -> mount.mayHoldData() && mount.isDurable() && !isOnNode(mount));
    return VolumeMount.of(workload).stream()
        .filter(mount -> !elsewhere && mount.mayHoldData() && mount.isShared())
        .flatMap(mount -> mount.source("hostPath").stream())
        .flatMap(source -> source.at("path").stream())
        .filter(
            path -> !path.written().matches("/(etc|dev|proc|sys|var/run|run|lib/modules)(/.*)?"))
        .map(path -> ObservedValue.stated(Attributes.HOST_PATH, path.written(), path.place()))
        .findFirst();
  }

  private static boolean isOnNode(VolumeMount mount) {
    return mount.source("hostPath").isPresent();
  }

  /** Whether it is restricted to specific nodes. */
  private static boolean isPinned(KubernetesObject object) {
    Optional<ConfigNode> spec = PodSpecs.of(object);
    return spec.flatMap(s -> s.at("nodeName")).isPresent()
        || spec.flatMap(s -> s.at("nodeSelector")).filter(s -> !s.entries().isEmpty()).isPresent()
        || spec.flatMap(
                s -> s.get("affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"))
            .isPresent();
  }
}
