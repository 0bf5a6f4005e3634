package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.CustomResource;
import godmode.core.catalog.CustomResourceMatch;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.Claim.AttributeUnread;
import godmode.core.evidence.Claim.ComponentSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ExistenceEvidenceKind;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.InferenceLevel;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Detects clusters that an operator creates from a custom resource. Their workloads are not in the
 * repository.
 */
@AutoService(Detector.class)
public final class OperatorDetector implements Detector {
  /** Resources that describe something inside a cluster, or that run elsewhere. */
  private static final Set<String> PARTS =
      Set.of(
          "Consumer",
          "CouchbaseBucket",
          "CrdbNode",
          "Exchange",
          "KRaftController",
          "KafkaConnector",
          "KafkaNodePool",
          "KafkaTopic",
          "KafkaUser",
          "KeyValue",
          "Lease",
          "Map",
          "ObjectStore",
          "PDGroup",
          "Policy",
          "Pooler",
          "Queue",
          "RedisSentinel",
          "Stream",
          "TiDBGroup",
          "TiKVGroup");

  @Override
  public String id() {
    return "kubernetes-operators";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        cluster(object, known)
            .ifPresent(
                match ->
                    resource(
                        OperatorStoreNames.of(
                            object, ObjectReferenceResolver.around(unit, units, known), known),
                        object,
                        match,
                        unit,
                        out));
      }
    }
  }

  /** What an operator runs for this object; empty if it is no cluster. */
  static Optional<CustomResourceMatch> cluster(KubernetesObject object, TechnologyLookup known) {
    return meant(object, known.byResource(object.apiVersion(), object.kind()))
        .filter(match -> isCluster(object, match));
  }

  /** The operator of MariaDB makes a cluster of Galera where it is told to, else replicas. */
  private static Optional<CustomResourceMatch> meant(
      KubernetesObject object, List<CustomResourceMatch> all) {
    boolean galera = object.root().text("spec.galera.enabled").filter("true"::equals).isPresent();
    return all.stream()
        .filter(match -> all.size() == 1 || match.technology().id().equals("galera") == galera)
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  /** Routes and policies are resources, too; only what has members or keeps state runs. */
  private static boolean isCluster(KubernetesObject object, CustomResourceMatch match) {
    boolean runs = match.resource().members().isPresent() || match.technology().type().keepsState();
    return runs && !PARTS.contains(object.kind());
  }

  private static void resource(
      String name,
      KubernetesObject object,
      CustomResourceMatch match,
      KubernetesObjects unit,
      EvidenceSink.Scoped out) {
    out.stated(
        new ComponentSeen(
            name,
            Optional.of(match.technology().type()),
            Optional.of(match.technology().id()),
            ExistenceEvidenceKind.DEPLOYED),
        object.at());
    CustomResource resource = match.resource();
    List<ObservedValue<?>> groups = OperatorMemberCounter.of(object, unit);
    if (!groups.isEmpty()) {
      groups.forEach(observed -> report(name, observed, out));
      return;
    }
    Optional<ConfigNode> written = resource.members().flatMap(path -> object.root().get(path));
    Optional<ObservedValue<Integer>> members = written.flatMap(OperatorDetector::number);
    boolean listed = resource.members().filter(path -> !path.matches("[\\w.]+")).isPresent();
    if (listed) {
      // Groups may differ in what they do: data, voting, coordination. Their sum says little.
      out.stated(
          new AttributeUnread(
              name,
              Attributes.MEMBERS,
              OperatorMemberCounter.counts(object)
                  ? "the sizes of its node groups are unknown"
                  : "its node groups are not supported yet"),
          object.at());
    } else if (members.isPresent()) {
      out.stated(new AttributeSeen(name, members.get()), members.get().at());
    } else if (written.isPresent()) {
      out.stated(
          new AttributeUnread(
              name, Attributes.MEMBERS, "the number of members is not a plain number"),
          written.get().place());
    } else {
      standard(resource)
          .ifPresent(
              n ->
                  out.inferred(
                      new AttributeSeen(
                          name, ObservedValue.byDefault(Attributes.MEMBERS, n, object.at())),
                      object.at()));
    }
  }

  private static void report(String name, ObservedValue<?> observed, EvidenceSink.Scoped out) {
    AttributeSeen claim = new AttributeSeen(name, observed);
    if (observed.directness() == InferenceLevel.STATED) {
      out.stated(claim, observed.at());
    } else {
      out.inferred(claim, observed.at());
    }
  }

  /** The default member count of the resource. */
  private static Optional<Integer> standard(CustomResource resource) {
    return resource.membersStandard().filter(n -> n.matches("\\d{1,4}")).map(Integer::valueOf);
  }

  private static Optional<ObservedValue<Integer>> number(ConfigNode written) {
    return written
        .number()
        .filter(n -> n >= 0 && n <= 10_000)
        .map(n -> ObservedValue.stated(Attributes.MEMBERS, n.intValue(), written.place()));
  }
}
