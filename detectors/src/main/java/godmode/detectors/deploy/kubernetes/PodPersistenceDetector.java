package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.server.role.ConfiguredDataDirectories;
import godmode.detectors.server.role.NatsJetStreamCheck;
import godmode.detectors.server.workload.StorageKindResolver;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Detects whether a store's data outlives its pod. Scratch folders, ConfigMaps and Secrets hold no
 * data. If the store's data folder is uncertain, a mounted claim is assumed to cover it.
 */
@AutoService(Detector.class)
public final class PodPersistenceDetector implements Detector {
  /** Folders for scratch files and configuration, which no server keeps its data in. */
  private static final List<String> NOT_DATA =
      List.of("/tmp", "/var/tmp", "/run", "/var/run", "/var/log", "/logs", "/etc", "/dev");

  private static final Set<String> HOLDS_NOTHING =
      Set.of("configMap", "secret", "downwardAPI", "projected");

  @Override
  public String id() {
    return "kubernetes-storage";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        cluster
            .workload(object)
            .filter(workload -> !workload.isJob() && workload.keepsState())
            .filter(
                workload ->
                    NatsJetStreamCheck.storesMessages(
                        workload.technology(), () -> cluster.settings(workload)))
            .filter(workload -> !StorageKindResolver.isInObjectStore(cluster.settings(workload)))
            .ifPresent(workload -> storage(workload, out));
        cluster
            .workload(object)
            .filter(workload -> workload.keepsState())
            .flatMap(PodPersistenceDetector::deletedClaims)
            .ifPresent(
                observed -> out.stated(new AttributeSeen(object.name(), observed), observed.at()));
      }
    }
  }

  /** If the product is only inferred, so is its storage. */
  private static void storage(Workload workload, EvidenceSink.Scoped out) {
    Optional<ObservedValue<Boolean>> found = storage(workload);
    if (found.isPresent()) {
      ObservedValue<Boolean> observed = found.get();
      ObservedValue<Boolean> given =
          workload.product().directness() == InferenceLevel.STATED
              ? observed
              : ObservedValue.inferred(Attributes.PERSISTENT, observed.value(), observed.at());
      out.stated(new AttributeSeen(workload.name(), given), given.at());
    }
  }

  private static boolean isIn(String path, String folder) {
    return path.equals(folder) || path.startsWith(folder + "/");
  }

  private static Optional<ObservedValue<Boolean>> storage(Workload workload) {
    List<String> told = ConfiguredDataDirectories.in(MainContainerSettings.arguments(workload));
    Optional<SourceLocation> scratch = Optional.empty();
    Optional<SourceLocation> missing = Optional.empty();
    boolean unclear = false;
    for (ConfigNode mount : items(workload.container(), "volumeMounts")) {
      String path = mount.text("mountPath").orElse("");
      String name = mount.text("name").orElse("");
      boolean isData = told.stream().anyMatch(folder -> isIn(folder, path));
      if (!isData && NOT_DATA.stream().anyMatch(no -> isIn(path, no))) {
        continue;
      }
      switch (volume(workload, name)) {
        case "durable" -> {
          return Optional.of(ObservedValue.stated(Attributes.PERSISTENT, true, mount.place()));
        }
        case "emptyDir" -> scratch = scratch.or(() -> Optional.of(mount.place()));
        case "nothing" -> {}
        case "missing" -> missing = missing.or(() -> Optional.of(mount.place()));
        default -> unclear = true;
      }
    }
    if (unclear) {
      return Optional.empty();
    }
    if (missing.isPresent()) {
      return Optional.of(ObservedValue.inferred(Attributes.PERSISTENT, false, missing.get()));
    }
    return Optional.of(
        ObservedValue.stated(Attributes.PERSISTENT, false, scratch.orElse(workload.object().at())));
  }

  /**
   * {@code durable}, {@code emptyDir}, {@code nothing}, {@code unclear}, or {@code missing}: a
   * mount of what no volume and no template is called. Such a pod never starts, unless something
   * adds the volume on the way into the cluster.
   */
  private static String volume(Workload workload, String name) {
    KubernetesObject object = workload.object();
    List<ConfigNode> templates =
        object.root().get("spec.volumeClaimTemplates").map(ConfigNode::items).orElse(List.of());
    if (templates.stream()
        .anyMatch(t -> t.text("metadata.name").filter(name::equals).isPresent())) {
      return "durable";
    }
    List<ConfigNode> volumes =
        PodSpecs.of(object).map(spec -> items(spec, "volumes")).orElse(List.of());
    Optional<ConfigNode> volume =
        volumes.stream().filter(v -> v.text("name").filter(name::equals).isPresent()).findFirst();
    if (volume.isEmpty()) {
      boolean plain =
          !name.isEmpty()
              && isPlain(object.root().get("spec.volumeClaimTemplates"), "metadata.name")
              && isPlain(PodSpecs.of(object).flatMap(spec -> spec.at("volumes")), "name");
      return plain ? "missing" : "unclear";
    }
    for (ConfigNode.Entry entry : volume.get().entries()) {
      if (entry.key().equals("emptyDir")) {
        return "emptyDir";
      }
      if (HOLDS_NOTHING.contains(entry.key())) {
        return "nothing";
      }
      if (!entry.key().equals("name")) {
        return "durable";
      }
    }
    return "unclear";
  }

  /** Whether every volume of a list has a name that is written out. */
  private static boolean isPlain(Optional<ConfigNode> list, String name) {
    return list.isEmpty()
        || (list.get().isSequence()
            && list.get().items().stream().allMatch(one -> one.text(name).isPresent()));
  }

  private static List<ConfigNode> items(ConfigNode value, String field) {
    return value.at(field).map(ConfigNode::items).orElse(List.of());
  }

  /** When a StatefulSet deletes the claims of its pods. */
  private static Optional<ObservedValue<String>> deletedClaims(Workload store) {
    return store.object().root().get("spec.persistentVolumeClaimRetentionPolicy").stream()
        .flatMap(policy -> policy.entries().stream())
        .filter(when -> when.value().written().equals("Delete"))
        .findFirst()
        .map(
            when ->
                ObservedValue.stated(
                    Attributes.CLAIM_DELETION_POLICY, when.key(), when.value().place()));
  }
}
