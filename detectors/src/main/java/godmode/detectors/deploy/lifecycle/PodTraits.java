package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.resource.Trait;
import godmode.core.facts.resource.Traits;
import godmode.detectors.deploy.kubernetes.ManifestStores.DataMount;
import godmode.detectors.deploy.kubernetes.ManifestStores.Pods;
import godmode.detectors.deploy.unit.DataMounts;
import godmode.detectors.deploy.unit.Mount;
import godmode.detectors.deploy.unit.StartupTraits;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    if (hasStorage) {
      traits.addAll(startup(workload, container));
    }
    return new Traits(DataMounts.holder(hasStorage, pods.product()), traits);
  }

  private static List<Trait> startup(Declared workload, ConfigNode container) {
    List<String> volumes = volumes(container).toList();
    List<String> initCommands =
        PodSpecs.of(workload.object()).stream()
            .flatMap(pod -> pod.itemsAt("initContainers").stream())
            .filter(it -> volumes(it).anyMatch(volumes::contains))
            .map(PodTraits::command)
            .toList();
    return Stream.of(
            StartupTraits.chown(initCommands, List.of(command(container)), container.place()),
            StartupTraits.ifWritten(Trait.ENTRY_POINT, container.at("command")),
            StartupTraits.ifWritten(
                Trait.CAPABILITIES, container.get("securityContext.capabilities.drop")))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Stream<String> volumes(ConfigNode container) {
    return container.itemsAt("volumeMounts").stream().flatMap(it -> it.text("name").stream());
  }

  private static String command(ConfigNode container) {
    return Stream.of("command", "args")
        .flatMap(key -> container.itemsAt(key).stream())
        .map(ConfigNode::written)
        .collect(Collectors.joining(" "));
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
