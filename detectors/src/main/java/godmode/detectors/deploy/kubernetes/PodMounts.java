package godmode.detectors.deploy.kubernetes;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.Storage;
import godmode.detectors.deploy.unit.Mount;
import godmode.detectors.server.workload.StorageKindResolver.Volume;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;

/** Converts the volume mounts of a pod to mounts, following claims to their kind of storage. */
final class PodMounts {

  /** The fields of a PersistentVolume that show whether it lies on a node or on the network. */
  private static final List<String> VOLUME_SOURCES =
      List.of(
          "hostPath local nfs iscsi rbd cephfs gcePersistentDisk awsElasticBlockStore azureDisk azureFile"
              .split(" ", -1));

  private PodMounts() {}

  static Mount of(VolumeMount mount, Workload workload, ObjectReferenceResolver references) {
    Optional<Volume> volume = mount.isUnreadable() ? Optional.empty() : volume(mount, references);
    Mount.Kind kind;
    if (mount.isUnreadable()) {
      // A mount is undefined if no volume has its name, and otherwise only of unknown source.
      kind = mount.isUndefinedIn(workload) ? Mount.Kind.UNDEFINED : Mount.Kind.UNREADABLE;
    } else if (volume.isEmpty()) {
      // A readable mount without storage comes from a ConfigMap, a Secret or the like.
      kind = Mount.Kind.CONFIGURATION;
    } else {
      // A volume that lives as long as the pod, such as emptyDir, is only a folder that its
      // containers share.
      kind = volume.get().kind() == Storage.POD ? Mount.Kind.SHARED_FOLDER : Mount.Kind.VOLUME;
    }
    ConfigNode mountSpec = mount.written();
    return new Mount(
            mount.path(), mountSpec.text("name").orElse(""), kind, volume, mountSpec.place())
        .withSubPath(mountSpec.at("subPath").or(() -> mountSpec.at("subPathExpr")));
  }

  private static Optional<Volume> volume(VolumeMount mount, ObjectReferenceResolver references) {
    // A volume claim template of a StatefulSet gives each pod a claim of its own.
    if (mount.template().isPresent()) {
      return Optional.of(claimed(mount, mount.template().get(), references));
    }
    for (ConfigNode.Entry source : mount.volume().map(ConfigNode::entries).orElse(List.of())) {
      SourceLocation at = source.keyPlace();
      switch (source.key()) {
        // The name is no source, and the other sources hold read-only configuration.
        case "name", "configMap", "secret", "downwardAPI", "projected", "image" -> {}
        case "emptyDir", "ephemeral" -> {
          return Optional.of(new Volume(mount.path(), Storage.POD, at));
        }
        case "persistentVolumeClaim" -> {
          return Optional.of(
              source
                  .value()
                  .text("claimName")
                  .flatMap(name -> references.find("PersistentVolumeClaim", name))
                  .map(claim -> claimed(mount, claim.root(), references))
                  .orElse(new Volume(mount.path(), Storage.CLAIM, at)));
        }
        default -> {
          return Optional.of(new Volume(mount.path(), kind(source.key()), at));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * The storage of a volume source. CLAIM stands for a driver whose storage is unknown, and all
   * remaining sources are network storage.
   */
  private static Storage kind(String source) {
    return switch (source) {
      case "hostPath", "local" -> Storage.NODE;
      case "csi", "flexVolume" -> Storage.CLAIM;
      default -> Storage.NETWORK;
    };
  }

  /** Where a PersistentVolume is; empty if its source does not show that. */
  static Optional<Storage> kind(ConfigNode volume) {
    return volume
        .text("spec.csi.driver")
        .map(StorageClasses::ofDriver)
        // CLAIM stands for a driver whose storage is unknown.
        .filter(storage -> storage != Storage.CLAIM)
        .or(
            () ->
                VOLUME_SOURCES.stream()
                    .filter(source -> volume.get("spec." + source).isPresent())
                    .findFirst()
                    .map(PodMounts::kind));
  }

  /**
   * A claim gets a volume of the repository that it names or that has its class, else a new one.
   */
  private static Volume claimed(
      VolumeMount mount, ConfigNode claim, ObjectReferenceResolver references) {
    Optional<ConfigNode> storageClass =
        claim
            .get("spec.storageClassName")
            .or(
                () ->
                    claim
                        .get("metadata.annotations")
                        // This annotation is the predecessor of storageClassName.
                        .flatMap(
                            annotations ->
                                annotations.at("volume.beta.kubernetes.io/storage-class")));
    Optional<String> className = storageClass.flatMap(ConfigNode::text);
    Optional<String> volumeName = claim.text("spec.volumeName");
    Storage kind =
        references.all("PersistentVolume").stream()
            .filter(
                volume ->
                    volumeName
                        .map(volume::hasName)
                        .orElseGet(
                            () ->
                                className.isPresent()
                                    && className.equals(
                                        volume.root().text("spec.storageClassName"))))
            .flatMap(volume -> kind(volume.root()).stream())
            .findFirst()
            .orElseGet(
                () ->
                    className
                        .map(name -> StorageClasses.storage(name, references))
                        .orElseGet(() -> StorageClasses.byDefault(List.of(claim), references)));
    return new Volume(mount.path(), kind, storageClass.orElse(claim).place());
  }
}
