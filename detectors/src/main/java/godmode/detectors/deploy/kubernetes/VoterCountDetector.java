package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Counts the voters where not every member votes: Kafka pods with the controller role, and NATS
 * pods that store clustered streams.
 */
@AutoService(Detector.class)
public final class VoterCountDetector implements Detector {
  private static final Set<String> JETSTREAM = Set.of("jetstream", "js");
  private static final Set<String> TOGETHER = Set.of("cluster", "cluster_name", "routes");

  @Override
  public String id() {
    return "kubernetes-voters";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        cluster
            .workload(object)
            .filter(workload -> !workload.isJob() && votes(workload, cluster))
            .ifPresent(workload -> voters(List.of(workload), out));
      }
    }
  }

  private static boolean votes(Workload workload, ObjectReferenceResolver cluster) {
    return switch (workload.technology().map(Technology::id).orElse("")) {
      case "kafka" -> isController(workload, cluster);
      case "nats" -> keepsStreamsTogether(workload, cluster);
      default -> false;
    };
  }

  /** JetStream servers elect a metadata leader by a majority of all of them. */
  private static boolean keepsStreamsTogether(Workload workload, ObjectReferenceResolver cluster) {
    List<String> keys = cluster.settings(workload).stream().map(RawSetting::key).toList();
    return keys.stream().anyMatch(JETSTREAM::contains)
        && keys.stream().anyMatch(TOGETHER::contains);
  }

  private static boolean isController(Workload workload, ObjectReferenceResolver cluster) {
    return cluster.settings(workload).stream()
        .filter(VoterCountDetector::tellsRoles)
        .findFirst()
        .filter(roles -> roles.value().contains("controller"))
        .isPresent();
  }

  private static boolean tellsRoles(RawSetting setting) {
    return setting.key().toUpperCase(Locale.ROOT).replace('.', '_').endsWith("PROCESS_ROLES");
  }

  /** The pods of these workloads vote together. */
  private static void voters(List<Workload> voting, EvidenceSink.Scoped out) {
    List<ConfigNode> specs =
        voting.stream().flatMap(workload -> workload.object().root().at("spec").stream()).toList();
    OperatorNodePools.sum(Attributes.VOTERS, specs, "replicas", -1)
        .filter(sum -> sum.value() > 0 && sum.value() < 100)
        .map(sum -> ObservedValue.byDefault(Attributes.VOTERS, sum.value(), sum.at()))
        .ifPresent(
            observed ->
                voting.forEach(
                    one -> out.inferred(new AttributeSeen(one.name(), observed), observed.at())));
  }
}
