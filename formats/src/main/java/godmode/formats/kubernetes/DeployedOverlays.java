package godmode.formats.kubernetes;

import godmode.core.evidence.Environment;
import godmode.formats.DeployablePathFilter;
import godmode.formats.RepositoryPath;
import godmode.formats.kustomize.Kustomizations;
import godmode.formats.kustomize.KustomizeOutput;
import godmode.formats.kustomize.KustomizedObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which kustomizations are deployed, and to which environment.
 *
 * <p>A base is deployed through its overlays. It counts on its own only if no overlay is a
 * deployment stage; the overlays are then variants of it. Overlays of one base in one environment
 * are alternatives, and each gets its own environment.
 */
final class DeployedOverlays {
  private static final Set<Environment> STAGES =
      Set.of(
          Environment.DEFAULT,
          Environment.PRODUCTION,
          Environment.STAGING,
          Environment.DEV,
          Environment.TEST);

  private DeployedOverlays() {}

  static List<KubernetesObjects> units(Kustomizations kustomizations) {
    List<KustomizeOutput> deployed = new ArrayList<>();
    for (KustomizeOutput one : kustomizations.built()) {
      if (!one.objects().isEmpty() && !isOnlyBase(one, kustomizations)) {
        deployed.add(one);
      }
    }
    List<KubernetesObjects> units = new ArrayList<>();
    for (KustomizeOutput one : deployed) {
      String folder = one.folder().isEmpty() ? "." : one.folder();
      units.add(new KubernetesObjects(folder, environment(one, deployed), objects(one.objects())));
    }
    return units;
  }

  private static boolean isOnlyBase(KustomizeOutput one, Kustomizations kustomizations) {
    return kustomizations.isBase(one.folder())
        && kustomizations.built().stream()
            .filter(other -> other.bases().contains(one.folder()))
            .anyMatch(other -> STAGES.contains(byPath(other)));
  }

  private static Environment byPath(KustomizeOutput one) {
    return EnvironmentFromPath.environment(RepositoryPath.join(one.folder(), "kustomization.yaml"));
  }

  private static Environment environment(KustomizeOutput one, List<KustomizeOutput> deployed) {
    Environment environment = byPath(one);
    boolean alternative =
        deployed.stream()
            .filter(other -> !other.folder().equals(one.folder()))
            .filter(other -> !Collections.disjoint(other.bases(), one.bases()))
            .filter(other -> !other.bases().contains(one.folder()))
            .anyMatch(other -> byPath(other).equals(environment));
    String name = RepositoryPath.name(one.folder());
    return alternative && !name.isEmpty() && !DeployablePathFilter.isManifestFolder(name)
        ? Environment.named(name)
        : environment;
  }

  static List<KubernetesObject> objects(List<KustomizedObject> output) {
    Map<String, Integer> seen = new HashMap<>();
    for (KustomizedObject object : output) {
      seen.merge(KubernetesObject.of(object.root()).identity(), 1, Integer::sum);
    }
    List<KubernetesObject> objects = new ArrayList<>();
    Set<String> once = new HashSet<>();
    for (KustomizedObject built : output) {
      KubernetesObject plain = KubernetesObject.of(built.root(), built.deployedName());
      // A base that is included twice under two prefixes yields two objects.
      boolean twice = seen.getOrDefault(plain.identity(), 1) > 1;
      KubernetesObject object = twice ? plain.renamed() : plain;
      if (!object.apiVersion().isEmpty()
          && !PatchFragments.isPartial(object)
          && once.add(object.identity())) {
        objects.add(object);
      }
    }
    return objects;
  }
}
