package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.resource.Trait;
import godmode.core.facts.resource.Traits;
import godmode.detectors.deploy.kubernetes.ManifestStores.DataMount;
import godmode.detectors.deploy.kubernetes.ManifestStores.Pods;
import godmode.detectors.deploy.unit.Mount;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The images, the users and the lasting mounts of a Kubernetes workload. */
final class PodTraits {
  /** The fields of a security context that decide which files a container may use. */
  static final List<String> USER_FIELDS = List.of("runAsUser", "runAsGroup", "fsGroup");

  private PodTraits() {}

  static Traits of(Declared workload, Pods pods) {
    List<Trait> traits = new ArrayList<>();
    pods.mounts().forEach(mount -> mount(mount, pods.isStore()).ifPresent(traits::add));
    boolean hasStorage = !traits.isEmpty();
    ConfigNode container = pods.container();
    container.at("image").ifPresent(it -> traits.add(trait(Trait.Kind.IMAGE, Trait.MAIN, it)));
    for (String field : USER_FIELDS) {
      String path = "securityContext." + field;
      container
          .get(path)
          .or(() -> PodSpecs.of(workload.object()).flatMap(pod -> pod.get(path)))
          .filter(it -> !it.isNull())
          .ifPresent(it -> traits.add(trait(Trait.Kind.USER, field, it)));
    }
    return new Traits(Traits.Holder.of(hasStorage, pods.product()), traits);
  }

  private static Optional<Trait> mount(DataMount mount, boolean isStore) {
    Optional<ConfigNode> volume = mount.volume();
    if (mount.template().isPresent()
        || volume.flatMap(it -> it.at("persistentVolumeClaim")).isPresent()) {
      return Optional.of(new Trait(Trait.Kind.MOUNT, mount.path(), "", mount.written().place()));
    }
    // The folders of a store are resources.
    return volume
        .flatMap(it -> it.get("hostPath.path").or(() -> it.get("nfs.path")))
        .filter(it -> !Mount.isOfHost(it.written()))
        .map(
            it ->
                new Trait(Trait.Kind.MOUNT, mount.path(), isStore ? "" : it.written(), it.place()));
  }

  static Trait trait(Trait.Kind kind, String key, ConfigNode value) {
    return new Trait(kind, key, value.written(), value.place());
  }
}
