package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.Storage;
import godmode.detectors.server.workload.StorageKindResolver;
import godmode.detectors.server.workload.StorageKindResolver.Volume;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the pods of a workload keep their data. */
final class PodStorage {
  private PodStorage() {}

  /** Empty for a workload that shows no data, and where its volumes cannot be read. */
  static Optional<ObservedValue<Storage>> of(Workload workload, ObjectReferenceResolver cluster) {
    if (!workload.keepsState()) {
      return workload
          .dataMount()
          .flatMap(mount -> volume(mount, cluster))
          .map(StorageKindResolver::on);
    }
    SourceLocation at = workload.object().at();
    List<RawSetting> settings = cluster.settings(workload);
    Optional<ObservedValue<Storage>> inMemory =
        workload
            .technology()
            .flatMap(technology -> StorageKindResolver.inMemory(technology, settings, at));
    List<VolumeMount> mounts = VolumeMount.of(workload);
    if (inMemory.isPresent()
        || StorageKindResolver.isInObjectStore(settings)
        || mounts.stream().anyMatch(mount -> mount.isUnreadable() && mount.mayHoldData())) {
      return inMemory;
    }
    Optional<Volume> likely =
        mounts.stream()
            .filter(VolumeMount::mayHoldData)
            .flatMap(mount -> volume(mount, cluster).stream())
            .reduce(
                (first, next) ->
                    next.kind().survivesRestart() && !first.kind().survivesRestart()
                        ? next
                        : first);
    return StorageKindResolver.of(
            settings,
            DataDirectoryDetector.ofImage(workload),
            DataDirectoryDetector.isConfigured(workload),
            mounts.stream().flatMap(mount -> volume(mount, cluster).stream()).toList(),
            likely,
            at)
        .or(() -> Optional.of(ObservedValue.stated(Attributes.STORAGE, Storage.CONTAINER, at)));
  }

  private static Optional<Volume> volume(VolumeMount mount, ObjectReferenceResolver cluster) {
    if (mount.template().isPresent()) {
      return Optional.of(claimed(mount, mount.template().get(), cluster));
    }
    for (ConfigNode.Entry source : mount.volume().map(ConfigNode::entries).orElse(List.of())) {
      SourceLocation at = source.keyPlace();
      switch (source.key()) {
        case "name", "configMap", "secret", "downwardAPI", "projected", "image" -> {}
        case "emptyDir", "ephemeral" -> {
          return Optional.of(new Volume(mount.path(), Storage.POD, at));
        }
        case "persistentVolumeClaim" -> {
          return Optional.of(
              source
                  .value()
                  .text("claimName")
                  .flatMap(name -> cluster.find("PersistentVolumeClaim", name))
                  .map(claim -> claimed(mount, claim.root(), cluster))
                  .orElse(new Volume(mount.path(), Storage.CLAIM, at)));
        }
        default -> {
          return Optional.of(new Volume(mount.path(), kind(source.key()), at));
        }
      }
    }
    return Optional.empty();
  }

  private static Storage kind(String source) {
    return switch (source) {
      case "hostPath", "local" -> Storage.NODE;
      case "csi", "flexVolume" -> Storage.CLAIM;
      default -> Storage.NETWORK;
    };
  }

  /**
   * A claim gets a volume of the repository that it names or that has its class, else a new one.
   */
  private static Volume claimed(
      VolumeMount mount, ConfigNode claim, ObjectReferenceResolver cluster) {
    Optional<ConfigNode> storageClass =
        claim
            .get("spec.storageClassName")
            .or(
                () ->
                    claim
                        .get("metadata.annotations")
                        .flatMap(all -> all.at("volume.beta.kubernetes.io/storage-class")));
    Optional<String> className = storageClass.flatMap(ConfigNode::text);
    Optional<String> named = claim.text("spec.volumeName");
    Storage kind =
        cluster.all("PersistentVolume").stream()
            .filter(
                volume ->
                    named
                        .map(volume::hasName)
                        .orElseGet(
                            () ->
                                className.isPresent()
                                    && className.equals(
                                        volume.root().text("spec.storageClassName"))))
            .flatMap(
                volume ->
                    Stream.of("hostPath", "local", "nfs")
                        .filter(source -> volume.root().get("spec." + source).isPresent()))
            .findFirst()
            .map(PodStorage::kind)
            .orElseGet(() -> StorageClasses.storage(className.orElse(""), cluster));
    return new Volume(mount.path(), kind, storageClass.orElse(claim).place());
  }
}
