package godmode.detectors.deploy.kubernetes;

import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.IdentityHashMap;
import java.util.Optional;

/** The workloads of a repository, each with its product resolved once. */
public final class Workloads {
  private final IdentityHashMap<KubernetesObject, Workload> byObject = new IdentityHashMap<>();

  private Workloads(ParsedRepository units, TechnologyLookup known) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      for (KubernetesObject object : unit.objects()) {
        Workload.resolve(object, known).ifPresent(workload -> byObject.put(object, workload));
      }
    }
  }

  /** The workloads of all manifests. */
  public static Workloads of(ParsedRepository units, TechnologyLookup known) {
    return units.shared(Workloads.class, all -> new Workloads(all, known));
  }

  /** Empty for an object that runs no containers. */
  Optional<Workload> get(KubernetesObject object) {
    return Optional.ofNullable(byObject.get(object));
  }

  /** The technology that an object runs. */
  public Optional<Technology> technology(KubernetesObject object) {
    return get(object).flatMap(Workload::technology);
  }
}
