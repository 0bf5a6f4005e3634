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
import java.util.List;

/**
 * Detects the readiness and liveness probes of the instances behind a Service. A pod is ready only
 * when all its containers are, so a probe on any container counts. A startup probe holds back
 * requests until the start is complete.
 */
@AutoService(Detector.class)
public final class ProbesDetector implements Detector {
  @Override
  public String id() {
    return "kubernetes-probes";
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
            .ifPresent(workload -> probes(workload, cluster, out));
      }
    }
  }

  private static void probes(
      Workload workload, ObjectReferenceResolver cluster, EvidenceSink.Scoped out) {
    workload
        .container()
        .get("livenessProbe.httpGet.path")
        .filter(path -> path.text().isPresent())
        .map(path -> ObservedValue.stated(Attributes.LIVENESS_PATH, path.written(), path.place()))
        .ifPresent(
            observed -> out.stated(new AttributeSeen(workload.name(), observed), observed.at()));
    if (cluster.isServed(workload)) {
      ObservedValue<Boolean> observed = readiness(workload);
      out.stated(new AttributeSeen(workload.name(), observed), observed.at());
    }
  }

  private static ObservedValue<Boolean> readiness(Workload workload) {
    KubernetesObject object = workload.object();
    for (ConfigNode container : PodSpecs.containers(object)) {
      for (String probe : List.of("readinessProbe", "startupProbe")) {
        if (container.at(probe).filter(ConfigNode::isMapping).isPresent()) {
          return ObservedValue.stated(
              Attributes.READINESS_PROBE, true, container.at(probe).orElseThrow().place());
        }
      }
    }
    return PodSpecs.of(object)
        .flatMap(spec -> spec.at("readinessGates"))
        .map(gates -> ObservedValue.stated(Attributes.READINESS_PROBE, true, gates.place()))
        .orElseGet(
            () ->
                ObservedValue.stated(
                    Attributes.READINESS_PROBE, false, workload.container().place()));
  }
}
