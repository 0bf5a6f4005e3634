package godmode.core.design;

import godmode.core.evidence.ArchitectureStyle;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectedApplicationGroups;
import godmode.core.evidence.DetectedWiring;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Installation;
import godmode.core.evidence.SameNameComponents;
import godmode.core.fact.Attributes;
import godmode.core.fact.Facts;
import godmode.core.vocabulary.Orchestrator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The detected and the declared facts of the system in one environment.
 *
 * @param id name of the system
 * @param facts the decisions about the system as a whole
 * @param installations what the platform keeps for each component, by its id
 * @param wiring entries, shared parts and the evidence for the types of edges
 * @param functions those that the design record names
 * @param dismissed the risks that the design record rules out
 */
public record Design(
    String id,
    Environment environment,
    ArchitectureStyle classification,
    List<Cluster> clusters,
    List<Service> services,
    List<MessageChannel> channels,
    List<MutualExclusionGuard> guards,
    List<BusinessOperation> operations,
    List<DependencyLink> links,
    List<CodeFlow> flows,
    Facts facts,
    Map<String, List<Installation>> installations,
    List<DetectedWiring> wiring,
    List<DeclaredFunction> functions,
    List<DismissedRisk> dismissed)
    implements RuleSubject {
  public Design {
    clusters = new RuleSubjectIndex<>(clusters);
    services = new RuleSubjectIndex<>(services);
    channels = List.copyOf(channels);
    guards = List.copyOf(guards);
    operations = List.copyOf(operations);
    links = new DependencyLinkIndex(links);
    flows = List.copyOf(flows);
    wiring = List.copyOf(wiring);
    functions = List.copyOf(functions);
    dismissed = List.copyOf(dismissed);
  }

  /** A design that no platform runs. */
  public Design(
      String id,
      Environment environment,
      ArchitectureStyle classification,
      List<Cluster> clusters,
      List<Service> services,
      List<MessageChannel> channels,
      List<MutualExclusionGuard> guards,
      List<BusinessOperation> operations,
      List<DependencyLink> links,
      List<CodeFlow> flows,
      Facts facts) {
    this(
        id,
        environment,
        classification,
        clusters,
        services,
        channels,
        guards,
        operations,
        links,
        flows,
        facts,
        Map.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /** A design without code. */
  public Design(
      String id,
      Environment environment,
      ArchitectureStyle classification,
      List<Cluster> clusters,
      List<Service> services,
      List<MessageChannel> channels,
      List<MutualExclusionGuard> guards,
      List<BusinessOperation> operations,
      List<DependencyLink> links,
      Facts facts) {
    this(
        id,
        environment,
        classification,
        clusters,
        services,
        channels,
        guards,
        operations,
        links,
        List.of(),
        facts);
  }

  @Override
  public String component() {
    return "";
  }

  /** The same design without some components, and without what belongs to them. */
  public Design without(Predicate<String> isOmitted) {
    Predicate<RuleSubject> isKept = it -> !isOmitted.test(it.component());
    return new Design(
        id,
        environment,
        classification,
        clusters.stream().filter(isKept).toList(),
        services.stream().filter(isKept).toList(),
        channels.stream().filter(isKept).toList(),
        guards.stream().filter(isKept).toList(),
        operations.stream().filter(isKept).toList(),
        links.stream()
            .filter(it -> !isOmitted.test(it.source()) && !isOmitted.test(it.target()))
            .toList(),
        flows.stream().filter(isKept).toList(),
        facts,
        installations,
        wiring,
        functions,
        dismissed);
  }

  /** The cluster with that id. */
  public Optional<Cluster> cluster(String clusterId) {
    return ((RuleSubjectIndex<Cluster>) clusters).with(clusterId);
  }

  /** What the platform keeps for a component. */
  public List<Installation> installationsOf(String componentId) {
    return installations.getOrDefault(componentId, List.of());
  }

  /** The service with that id. */
  public Optional<Service> service(String serviceId) {
    return ((RuleSubjectIndex<Service>) services).with(serviceId);
  }

  /** Everything that a rule can evaluate: clusters, services, channels, guards and the rest. */
  public List<RuleSubject> subjects() {
    List<RuleSubject> subjects = new ArrayList<>(clusters);
    subjects.addAll(services);
    subjects.addAll(channels);
    subjects.addAll(guards);
    subjects.addAll(operations);
    subjects.addAll(links);
    subjects.addAll(flows);
    subjects.add(this);
    return List.copyOf(subjects);
  }

  /** Whether a store holds only logs, metrics or traces: all its users are observability tools. */
  public boolean isObservabilityStore(Cluster store) {
    List<DependencyLink> uses = linksTo(store.id());
    return !uses.isEmpty() && uses.stream().allMatch(use -> isObserving(use.source()));
  }

  /**
   * Whether a store is a provider's bucket or file share that no component is known to use. Most of
   * these hold logs, artifacts or Terraform's state.
   */
  public boolean isUnattachedBucket(Cluster store) {
    return store.type() == ComponentType.OBJECT_STORE
        && store.fact(Attributes.ORCHESTRATOR).value().equals(Optional.of(Orchestrator.MANAGED))
        && linksTo(store.id()).isEmpty();
  }

  /**
   * Why a store holds no application data, as a clause: it keeps only a broker's metadata,
   * schedules processes, or collects logs. Empty for every other store.
   */
  public Optional<String> internalStoreReason(Cluster store) {
    return new InfrastructureOnlyStores(store, this).why();
  }

  /** Whether a store holds no application data in any of the designs that have it. */
  public static boolean isInternalStore(List<Design> designs, String store) {
    List<Design> designsWithStore =
        designs.stream().filter(it -> it.cluster(store).isPresent()).toList();
    return !designsWithStore.isEmpty()
        && designsWithStore.stream()
            .allMatch(
                design ->
                    design
                        .cluster(store)
                        .flatMap(cluster -> design.internalStoreReason(cluster))
                        .isPresent());
  }

  /** Whether Sentinels run here, and the files do not show which store they watch. */
  public boolean hasUnassignedSentinels() {
    return clusters().stream().anyMatch(store -> InfrastructureOnlyStores.isSentinel(store, this))
        && clusters().stream().allMatch(store -> store.fact(Attributes.SENTINELS).isAbsent());
  }

  /** The stores that keep their own state in this one, if nothing else uses it. */
  public List<String> ownersOf(Cluster store) {
    return new InfrastructureOnlyStores(store, this).owners();
  }

  private boolean isObserving(String id) {
    return service(id).filter(service -> service.type().observes()).isPresent();
  }

  /** A subset of the services that are certainly distinct: no two share a name. */
  public List<String> distinctServices(Collection<String> serviceIds) {
    return SameNameComponents.distinct(
        serviceIds, id -> service(id).map(Service::names).orElse(List.of()));
  }

  /** The largest subset of the services that is known to run as one system. */
  public List<String> largestSystem(Collection<String> serviceIds) {
    ConnectedApplicationGroups connectedGroups = new ConnectedApplicationGroups();
    Map<String, ComponentType> types = new HashMap<>();
    services.forEach(service -> types.put(service.id(), service.type()));
    for (DependencyLink link : links) {
      ComponentType targetType = types.getOrDefault(link.target(), ComponentType.SERVICE);
      connectedGroups.add(link.source(), link.target(), link.kind(), link.isNamed(), targetType);
    }
    return connectedGroups.largestSystem(serviceIds);
  }

  /** The connections that end at a component. */
  public List<DependencyLink> linksTo(String target) {
    return index().to(target);
  }

  /** The connections that begin at a component. */
  public List<DependencyLink> linksFrom(String source) {
    return index().from(source);
  }

  /** A structure that is computed from this design on first use, such as its dependency graph. */
  public <T> T derived(Class<T> type, Function<Design, T> computation) {
    return index().derived(type, () -> computation.apply(this));
  }

  private DependencyLinkIndex index() {
    return (DependencyLinkIndex) links;
  }
}
