package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.detectors.server.workload.DataDirectory;
import godmode.detectors.server.workload.DataDirectoryMountCheck;
import godmode.detectors.server.workload.DataDirectoryMountCheck.Folder;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks whether the volumes of stores are mounted where their images or operators write data. */
@AutoService(Detector.class)
public final class DataDirectoryDetector implements Detector {
  private static final String SEARCH_CLAIM = "elasticsearch-data";
  private static final String SEARCH_DATA = "/usr/share/elasticsearch/data";

  @Override
  public String id() {
    return "kubernetes-data-directories";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        List<ObservedValue<?>> observed =
            object.group().equals("elasticsearch.k8s.elastic.co")
                ? nodeSets(object)
                : cluster
                    .workload(object)
                    .filter(workload -> !workload.isJob() && workload.keepsState())
                    .map(DataDirectoryDetector::directory)
                    .orElse(List.of());
        observed.forEach(one -> out.stated(new AttributeSeen(object.name(), one), one.at()));
      }
    }
  }

  private static List<ObservedValue<?>> directory(Workload workload) {
    if (isConfigured(workload)) {
      return List.of();
    }
    List<VolumeMount> mounts = VolumeMount.of(workload);
    List<Folder> folders =
        mounts.stream()
            .filter(VolumeMount::isDurable)
            .map(
                mount ->
                    new Folder(
                        mount.path(),
                        mount.written().text("name").orElse(""),
                        mount.written().place()))
            .toList();
    boolean stable = workload.object().kind().equals("StatefulSet");
    return ofImage(workload)
        .map(
            found ->
                DataDirectoryMountCheck.compare(found, folders, stable, workload.object().at()))
        .orElse(List.of());
  }

  /** Whether a file of settings may name another folder for the data. */
  static boolean isConfigured(Workload workload) {
    return VolumeMount.of(workload).stream()
            .anyMatch(mount -> !mount.isDurable() && !mount.path().contains("initdb"))
        || workload.container().at("envFrom").isPresent();
  }

  static Optional<DataDirectory> ofImage(Workload workload) {
    return DataDirectory.of(workload.image(), environment(workload), command(workload));
  }

  private static Map<String, String> environment(Workload workload) {
    Map<String, String> environment = new TreeMap<>();
    for (ConfigNode variable :
        workload.container().at("env").map(ConfigNode::items).orElse(List.of())) {
      variable
          .text("name")
          .ifPresent(name -> environment.put(name, variable.text("value").orElse("$")));
    }
    return environment;
  }

  private static List<String> command(Workload workload) {
    return Stream.of("command", "args")
        .flatMap(field -> workload.container().at(field).stream())
        .flatMap(words -> words.items().stream())
        .flatMap(word -> Stream.of(word.written().split("\\s+", -1)))
        .toList();
  }

  /**
   * The operator of Elasticsearch mounts the claim of one name. With a claim of another it makes
   * none of its own, and the data stays in the container.
   */
  private static List<ObservedValue<?>> nodeSets(KubernetesObject search) {
    List<ObservedValue<?>> observed = new ArrayList<>();
    for (ConfigNode set :
        search.root().get("spec.nodeSets").map(ConfigNode::items).orElse(List.of())) {
      List<ConfigNode> claims =
          set.at("volumeClaimTemplates").map(ConfigNode::items).orElse(List.of()).stream()
              .flatMap(claim -> claim.get("metadata.name").stream())
              .toList();
      boolean mounted =
          set.get("podTemplate.spec").toString().contains("mountPath: " + SEARCH_DATA)
              || set.get("podTemplate.spec").toString().contains("name: " + SEARCH_CLAIM)
              || set.at("config").toString().contains("path.data");
      Optional<ConfigNode> other = claims.stream().findFirst();
      if (other.flatMap(ConfigNode::text).isPresent()
          && !mounted
          && claims.stream().noneMatch(claim -> claim.written().equals(SEARCH_CLAIM))) {
        observed.add(ObservedValue.byDefault(Attributes.DATA_DIRECTORY, SEARCH_DATA, search.at()));
        observed.add(
            ObservedValue.stated(
                Attributes.MISPLACED_VOLUME, other.get().written(), other.get().place()));
        return observed;
      }
    }
    return observed;
  }
}
