package godmode.detectors.deploy.compose;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.Storage;
import godmode.detectors.server.role.ContainerProduct;
import godmode.detectors.server.workload.DataDirectory;
import godmode.detectors.server.workload.DataDirectoryMountCheck;
import godmode.detectors.server.workload.StorageKindResolver;
import godmode.detectors.server.workload.StorageKindResolver.Volume;
import godmode.formats.compose.ComposeMount;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a container of a Compose project keeps its data. */
final class ContainerStorage {
  private static final Pattern REMOTE =
      Pattern.compile("nfs|cifs|rexray|cloudstor|gluster|ceph|rbd|portworx|pxd|ebs");

  private ContainerStorage() {}

  /** Empty for a container that shows no data, and where its volumes cannot be read. */
  static Optional<ObservedValue<Storage>> of(Container container, AnalyzedComposeProject project) {
    ContainerProduct product = project.identity(container);
    List<ComposeMount> mounts = container.service().volumes();
    if (!product.isStateful()) {
      return mounts.stream()
          .filter(ContainerStorage::isForData)
          .findFirst()
          .map(mount -> StorageKindResolver.on(volume(mount, project)));
    }
    Optional<ObservedValue<Storage>> inMemory =
        product
            .technology()
            .flatMap(it -> StorageKindResolver.inMemory(it, container.settings(), container.at()));
    if (inMemory.isPresent()
        || StorageKindResolver.isInObjectStore(container.settings())
        || container.service().tree().at("volumes_from").isPresent()) {
      return inMemory;
    }
    List<ComposeMount> candidates =
        mounts.stream()
            .filter(mount -> ComposePersistenceDetector.mayHoldData(mount.target()))
            .toList();
    Optional<Volume> likely =
        candidates.stream()
            .filter(
                mount ->
                    mount.type().equals("volume")
                        || ComposePersistenceDetector.isDataFolder(mount.target()))
            .map(mount -> volume(mount, project))
            .max(Comparator.comparing(volume -> volume.kind().survivesRestart()));
    Optional<DataDirectory> directory =
        container.isPulled() ? ComposeDataDirectoryDetector.ofImage(container) : Optional.empty();
    SourceLocation unmounted =
        ComposePersistenceDetector.scratchFolder(container).orElse(container.at());
    return StorageKindResolver.of(
            container.settings(),
            directory,
            ComposeDataDirectoryDetector.isConfigured(container),
            mounts.stream().map(mount -> volume(mount, project)).toList(),
            likely,
            unmounted)
        .or(
            () ->
                candidates.isEmpty()
                    ? Optional.of(
                        ObservedValue.stated(Attributes.STORAGE, Storage.CONTAINER, unmounted))
                    : Optional.empty());
  }

  /** Whether a mount shows that a program keeps data, whatever it is. */
  private static boolean isForData(ComposeMount mount) {
    boolean isState =
        mount.target().startsWith("/var/lib/") && !mount.target().startsWith("/var/lib/docker");
    return mount.type().equals("volume")
        && !mount.source().isEmpty()
        && ComposePersistenceDetector.mayHoldData(mount.target())
        && (isState
            || Stream.of(mount.target(), mount.source())
                .anyMatch(
                    text ->
                        new DataDirectoryMountCheck.Folder(text, mount.source(), mount.place())
                            .isForData()));
  }

  private static Volume volume(ComposeMount mount, AnalyzedComposeProject project) {
    return new Volume(
        mount.target().replaceFirst("(?<=.)/+$", ""), kind(mount, project), mount.place());
  }

  private static Storage kind(ComposeMount mount, AnalyzedComposeProject project) {
    if (mount.type().equals("tmpfs") || mount.source().isEmpty()) {
      return Storage.CONTAINER;
    }
    String driver =
        project.files().volumes().stream()
            .filter(declared -> declared.key().equals(mount.source()))
            .flatMap(
                declared ->
                    Stream.of("driver", "driver_opts.type")
                        .flatMap(key -> declared.value().text(key).stream()))
            .collect(Collectors.joining(" "));
    return driver.contains("tmpfs")
        ? Storage.CONTAINER
        : REMOTE.matcher(driver).find() ? Storage.NETWORK : Storage.NODE;
  }
}
