package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.Claim.SameAs;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.Orchestrator;
import godmode.core.vocabulary.Storage;
import godmode.detectors.Detector;
import godmode.detectors.app.address.AddressParser;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Storage, placement, budgets, failover and Services of the clusters that operators run. What a
 * resource leaves out has the operator's default, as {@link OperatorProfile} describes it.
 */
@AutoService(Detector.class)
public final class OperatorStorageAndPlacementDetector implements Detector {
  private static final List<String> WEAKEST_FIRST =
      List.of(
          "memory",
          "container",
          "pod",
          "node",
          "claim",
          "network",
          "none",
          "preferred",
          "existing",
          "even",
          "one-each");

  @Override
  public String id() {
    return "kubernetes-operator-platform";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        if (OperatorDetector.cluster(object, known).isPresent()) {
          String name = OperatorStoreNames.of(object, cluster, known);
          Map<Attribute<?>, ObservedValue<?>> facts = new LinkedHashMap<>();
          OperatorProfile.of(object)
              .ifPresent(
                  profile -> {
                    Resource resource = new Resource(object, profile, cluster);
                    resource
                        .facts(unit)
                        .forEach(fact -> facts.putIfAbsent(fact.attribute(), profile.graded(fact)));
                    resource.connect(name, out);
                  });
          facts.putIfAbsent(
              Attributes.ORCHESTRATOR,
              ObservedValue.stated(Attributes.ORCHESTRATOR, Orchestrator.KUBERNETES, object.at()));
          facts.values().forEach(fact -> out.attribute(name, fact));
        }
      }
    }
  }

  private record Resource(
      KubernetesObject object, OperatorProfile profile, ObjectReferenceResolver cluster) {
    private ConfigNode spec() {
      return object.root().at("spec").orElse(object.root());
    }

    List<ObservedValue<?>> facts(KubernetesObjects unit) {
      List<ObservedValue<?>> facts = new ArrayList<>();
      OperatorPodGroup whole = new OperatorPodGroup(List.of(spec()), object.at());
      profile
          .facts("cluster")
          .forEach(rule -> whole.apply(rule, Optional.empty()).ifPresent(facts::add));
      Map<Boolean, List<OperatorPodGroup>> byData =
          groups(unit).stream()
              .filter(
                  group ->
                      OperatorMemberCounter.holdsData(object, group.layers().get(0))
                          || OperatorMemberCounter.votes(object, group.layers().get(0)))
              .collect(
                  Collectors.groupingBy(
                      group -> OperatorMemberCounter.holdsData(object, group.layers().get(0))));
      List<OperatorPodGroup> members = byData.getOrDefault(true, List.of());
      List<OperatorPodGroup> voters = new ArrayList<>(byData.getOrDefault(false, List.of()));
      profile
          .texts("voters")
          .forEach(
              path ->
                  OperatorPodGroup.select(spec(), path)
                      .forEach(
                          group -> voters.add(new OperatorPodGroup(List.of(group), object.at()))));
      for (ObservedValue<?> fact : weakest(members)) {
        facts.add(fact);
        if (fact.value() instanceof Storage storage) {
          facts.add(
              new ObservedValue<>(
                  Attributes.PERSISTENT,
                  storage.survivesRestart(),
                  fact.at(),
                  fact.directness(),
                  fact.key()));
        }
      }
      if (!voters.isEmpty()
          && members.stream()
              .noneMatch(group -> OperatorMemberCounter.votes(object, group.layers().get(0)))) {
        facts.add(
            ObservedValue.stated(
                Attributes.DEDICATED_VOTERS, true, voters.get(0).layers().get(0).place()));
        weakest(voters).forEach(fact -> facts.add(fact.ofVoters()));
      }
      return facts;
    }

    /** Node pools of Strimzi are resources of their own, which inherit from the cluster. */
    private List<OperatorPodGroup> groups(KubernetesObjects unit) {
      List<ConfigNode> written =
          OperatorPodGroup.select(
              spec(), profile.texts("members").stream().findFirst().orElse("."));
      List<ConfigNode> pools =
          object.kind().equals("Kafka")
              ? OperatorMemberCounter.pools(object, unit).stream()
                  .flatMap(pool -> pool.root().at("spec").stream())
                  .toList()
              : List.of();
      List<OperatorPodGroup> groups = new ArrayList<>();
      for (ConfigNode group : pools.isEmpty() ? written : pools) {
        List<ConfigNode> layers = new ArrayList<>(List.of(group));
        layers.addAll(pools.isEmpty() ? List.of(spec()) : written);
        groups.add(new OperatorPodGroup(layers, object.at()));
      }
      return groups.isEmpty()
          ? List.of(new OperatorPodGroup(List.of(spec()), object.at()))
          : groups;
    }

    /** The weakest value of each attribute that all groups have. */
    private List<ObservedValue<?>> weakest(List<OperatorPodGroup> groups) {
      Map<Attribute<?>, List<ObservedValue<?>>> values = new LinkedHashMap<>();
      groups.forEach(
          group ->
              of(group)
                  .forEach(
                      fact ->
                          values
                              .computeIfAbsent(fact.attribute(), unused -> new ArrayList<>())
                              .add(fact)));
      return values.values().stream()
          .filter(all -> all.size() == groups.size())
          .<ObservedValue<?>>map(
              all ->
                  Collections.min(
                      all,
                      Comparator.comparingInt(
                          fact -> WEAKEST_FIRST.indexOf(fact.value().toString()))))
          .toList();
    }

    private Collection<ObservedValue<?>> of(OperatorPodGroup group) {
      Optional<Integer> size =
          group.first(profile.texts("size")).flatMap(OperatorNodePools::number);
      List<ObservedValue<?>> facts = new ArrayList<>();
      for (String path : profile.texts("pod")) {
        group
            .all(path)
            .forEach(
                pod -> facts.addAll(PodPlacement.of(pod, Optional.empty(), pod.place()).written()));
      }
      group
          .first(profile.texts("apart-by"))
          .ifPresent(
              key -> PodPlacement.keptApartBy(key.written(), key.place()).ifPresent(facts::add));
      group
          .first(profile.texts("apart-by").stream().map(path -> "affinity.advanced").toList())
          .ifPresent(affinity -> facts.addAll(PodPlacement.ofAffinity(affinity).written()));
      Optional<ObservedValue<Integer>> budget =
          group
              .first(profile.texts("budget"))
              .flatMap(written -> DisruptionBudget.in(written, size))
              .or(() -> ownBudget().flatMap(written -> DisruptionBudget.in(written, size)));
      budget.ifPresent(facts::add);
      profile.facts("group").stream()
          .filter(rule -> budget.isEmpty() || !rule.key().equals(Attributes.MAX_UNAVAILABLE.name()))
          .forEach(
              rule ->
                  group
                      .apply(rule, size)
                      .map(fact -> withClass(fact, group))
                      .ifPresent(facts::add));
      Map<Attribute<?>, ObservedValue<?>> first = new LinkedHashMap<>();
      facts.forEach(fact -> first.putIfAbsent(fact.attribute(), fact));
      return first.values();
    }

    /**
     * A budget in the files that selects pods by the name of the resource, as operators label them.
     */
    private Optional<ConfigNode> ownBudget() {
      return cluster.all("PodDisruptionBudget").stream()
          .flatMap(budget -> budget.root().at("spec").stream())
          .filter(
              spec ->
                  spec.get("selector.matchLabels")
                      .map(KubernetesObject::texts)
                      .filter(labels -> labels.containsValue(object.name()))
                      .isPresent())
          .filter(
              spec ->
                  cluster.workload(object.name()).isEmpty() && profile.texts("voters").isEmpty())
          .findFirst();
    }

    private ObservedValue<?> withClass(ObservedValue<?> fact, OperatorPodGroup group) {
      return group
          .first(profile.texts("storage-class"))
          .filter(name -> fact.value().equals(Storage.CLAIM))
          .<ObservedValue<?>>map(
              name ->
                  ObservedValue.stated(
                      Attributes.STORAGE,
                      StorageClasses.storage(name.written(), cluster),
                      name.place()))
          .orElse(fact);
    }

    /**
     * The Services of the operator are names of the cluster, unless the files define one of them.
     */
    void connect(String name, EvidenceSink.Scoped out) {
      profile.services(object.name()).keySet().stream()
          .filter(service -> !service.equals(name) && cluster.target(service).isEmpty())
          .forEach(service -> out.stated(new SameAs(name, service), object.at()));
      for (String path : profile.texts("coordinator")) {
        OperatorPodGroup.select(spec(), path)
            .forEach(
                hosts ->
                    AddressParser.in(hosts.written()).stream()
                        .limit(1)
                        .forEach(
                            address ->
                                out.stated(
                                    new Claim.ConnectionSeen(
                                        name,
                                        cluster.name(address.host()),
                                        ConnectionKind.COORDINATION,
                                        "zookeeper",
                                        List.of()),
                                    hosts.place())));
      }
    }
  }
}
