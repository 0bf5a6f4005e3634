package godmode.detectors.deploy.lifecycle;

import godmode.core.facts.vocabulary.Storage;
import godmode.formats.helm.ExternalChart;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.shell.Truth;
import godmode.formats.yaml.ConfigNode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether a backup of Velero saves the contents of a subject's volumes, and not only its manifests.
 * Sources: file-system-backup.md and api-types/schedule.md in
 * repo:vmware-tanzu/velero@d30d389b5606:site/content/docs/main, and
 * repo:vmware-tanzu/helm-charts@73466ca986bb:charts/velero/values.yaml.
 *
 * @param spec the spec of the schedule
 * @param server the release of Velero's chart, if the repository has it
 * @param providers the declared volumes and storage classes of the subject's claims
 */
record VeleroVolumes(
    ConfigNode spec,
    Optional<ExternalChart> server,
    BackupSubject subject,
    List<KubernetesObject> providers) {
  private static final String PODS = "po|pods?";
  private static final String CLAIMS = "pvcs?|persistentvolumeclaims?";
  private static final String VOLUMES = "pvs?|persistentvolumes?";

  /** Finds a file share in the name of a class or driver. Few of them have snapshots. */
  private static final Pattern SHARE =
      Pattern.compile("(?i)(?<![a-z])(nfs|efs|smb|azurefile)(?![a-z])");

  Truth takesSnapshots() {
    boolean hasClaims = includes(CLAIMS);
    boolean skipsVolumes =
        excludes(VOLUMES, "ClusterScoped")
            || flag("includeClusterResources").equals(Optional.of(false));
    // Without its claim, a volume is only reached if it is asked for itself.
    boolean hasVolumes =
        !skipsVolumes && (lists("includedClusterScopedResources", VOLUMES) || includes(VOLUMES));
    boolean hasNoProvider =
        serverFlag("snapshotsEnabled").equals(Optional.of(false))
            && server
                .flatMap(it -> it.value("configuration.features"))
                .filter(it -> it.written().contains("EnableCSI"))
                .isEmpty();
    return new ConfigConditions(spec)
        .holds("template.snapshotVolumes!=false")
        .and(Truth.of(hasClaims || hasVolumes))
        .doubtedIf(!hasClaims || skipsVolumes || hasNoProvider || isShare());
  }

  Truth copiesFiles() {
    Truth byDefault =
        flag("defaultVolumesToFsBackup")
            .or(() -> flag("defaultVolumesToRestic"))
            .or(() -> serverFlag("configuration.defaultVolumesToFsBackup"))
            .map(Truth::of)
            .orElse(Truth.UNKNOWN);
    boolean hasNoAgent =
        server.isPresent()
            && !serverFlag("deployNodeAgent").or(() -> serverFlag("deployRestic")).orElse(false);
    return byDefault
        .or(annotates("backup.velero.io/backup-volumes"))
        .and(annotates("backup.velero.io/backup-volumes-excludes").not())
        .and(Truth.of(includes(PODS)))
        .doubtedIf(hasNoAgent || !includes(CLAIMS));
  }

  /**
   * Of the volumes on a node, Velero can read those of the type {@code local}, but no {@code
   * hostPath}.
   */
  Storage leastStorage() {
    boolean areLocal =
        !providers.isEmpty()
            && providers.stream()
                .allMatch(
                    it ->
                        it.root().get("spec.local").isPresent()
                            || Declared.mark(it, "defaultVolumeType").equals("local"));
    return areLocal && copiesFiles() == Truth.YES ? Storage.NODE : Storage.CLAIM;
  }

  private boolean isShare() {
    Stream<ConfigNode> names =
        Stream.of(
                subject.settings("storageClass").stream(),
                subject.settings("storageClassName").stream(),
                subject.declaredClaims().stream()
                    .flatMap(it -> it.get("spec.storageClassName").stream()),
                providers.stream()
                    .flatMap(
                        it ->
                            it
                                .root()
                                .get("provisioner")
                                .or(() -> it.root().get("spec.csi.driver"))
                                .stream()))
            .flatMap(it -> it);
    return names.anyMatch(it -> SHARE.matcher(it.written()).find())
        || providers.stream().anyMatch(it -> it.root().get("spec.nfs").isPresent());
  }

  /** Whether an annotation of the pods lists all their volumes with data. */
  private Truth annotates(String key) {
    List<String> listed =
        subject.settings(key).stream()
            .flatMap(it -> Stream.of(it.written().split(",", -1)))
            .toList();
    List<String> volumes = subject.volumeNames();
    return volumes.isEmpty()
        ? Truth.of(!listed.isEmpty()).and(Truth.UNKNOWN)
        : Truth.of(!Collections.disjoint(listed, volumes)).doubtedIf(!listed.containsAll(volumes));
  }

  private boolean includes(String resource) {
    return !excludes(resource, "NamespaceScoped")
        && Stream.of("includedResources", "includedNamespaceScopedResources")
            .allMatch(it -> Tables.items(spec, "template." + it).isEmpty() || lists(it, resource));
  }

  private boolean excludes(String resource, String scope) {
    return lists("excludedResources", resource)
        || lists("excluded" + scope + "Resources", resource);
  }

  /** A name may be followed by its version and group. */
  private boolean lists(String filter, String resource) {
    return Tables.texts(spec, "template." + filter).stream()
        .anyMatch(it -> it.matches("(?i)\\*|(" + resource + ")(\\.(v1\\.?)?(core)?)?"));
  }

  private Optional<Boolean> flag(String key) {
    return spec.get("template." + key).flatMap(ConfigNode::flag);
  }

  private Optional<Boolean> serverFlag(String path) {
    return server.flatMap(it -> it.value(path)).flatMap(ConfigNode::flag);
  }
}
