package godmode.core.analysis.dependency;

import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.design.Service;
import godmode.core.assembly.evidence.Connection;
import godmode.core.assembly.evidence.ConnectionKind;
import godmode.core.assembly.evidence.DetectedWiring;
import godmode.core.assembly.evidence.ObservedValue;
import godmode.core.assembly.evidence.Wiring;
import godmode.core.facts.fact.FactOrigin;
import godmode.core.facts.fact.Facts;
import godmode.core.facts.fact.RuleSubject;
import godmode.core.facts.vocabulary.ComponentType;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The components and shared parts of one deployment, and the typed edges between them. A shared
 * part is infrastructure that is no component of the design, such as an ingress or a load balancer.
 * The type of an edge says what happens to its source if its target is down.
 */
public final class DependencyGraph {

  /**
   * A component that only monitors, administers or replicates another does not depend on it. Users
   * are not nodes of the graph.
   */
  private static final Set<ConnectionKind> NON_DEPENDENCY_KINDS =
      EnumSet.of(
          ConnectionKind.METRICS,
          ConnectionKind.ADMIN,
          ConnectionKind.REPLICATION,
          ConnectionKind.USER);

  private final Design design;

  private final Map<String, RuleSubject> nodes = new LinkedHashMap<>();

  private final Map<String, Wiring.Part> parts = new HashMap<>();

  private @Nullable Map<String, List<Edge>> edges;

  private @Nullable List<SystemFunction> functions;

  private DependencyGraph(Design design) {
    this.design = design;
    design.clusters().forEach(store -> nodes.put(store.id(), store));
    design.services().stream()
        .filter(it -> it.type() != ComponentType.USER)
        .forEach(it -> nodes.put(it.id(), it));
    for (DetectedWiring detected : design.wiring()) {
      // A component of the same name already stands for the part.
      if (detected.wiring() instanceof Wiring.Part part && !nodes.containsKey(part.name())) {
        parts.put(part.name(), part);
        nodes.put(part.name(), subject(part));
      }
    }
  }

  /** The graph of a design, which is built once. */
  public static DependencyGraph of(Design design) {
    return design.derived(DependencyGraph.class, DependencyGraph::new);
  }

  /** A shared part has members and placement, like any service. */
  private static Service subject(Wiring.Part part) {
    Facts.Collector facts = Facts.about(part.name());
    part.facts().forEach(it -> add(facts, it));
    return new Service(
        part.name(), List.of(part.name()), ComponentType.LOAD_BALANCER, false, facts.facts());
  }

  private static <T> void add(Facts.Collector facts, ObservedValue<T> observed) {
    facts.add(
        observed.attribute(),
        observed.value(),
        new FactOrigin.Detected(observed.at(), "wiring", observed.directness(), observed.key()));
  }

  /** The stores, the services and the shared parts. */
  public Collection<RuleSubject> nodes() {
    return Collections.unmodifiableCollection(nodes.values());
  }

  public Optional<RuleSubject> node(String id) {
    return Optional.ofNullable(nodes.get(id));
  }

  /** The description of a node that is no component. */
  public Optional<Wiring.Part> part(String id) {
    return Optional.ofNullable(parts.get(id));
  }

  /** The role of a node. */
  public static ComponentType typeOf(RuleSubject node) {
    return node instanceof Cluster store ? store.type() : ((Service) node).type();
  }

  /** The connections on which their source depends. */
  public List<Connection> uses() {
    return uses(design.links());
  }

  private static List<Connection> uses(List<Connection> links) {
    return links.stream()
        .filter(it -> !NON_DEPENDENCY_KINDS.contains(it.kind()) && !it.source().equals(it.target()))
        .toList();
  }

  /** The connections through which others depend on a component. */
  public List<Connection> usesOf(String target) {
    return uses(design.linksTo(target));
  }

  /** The connections on which a component depends. */
  public List<Connection> usesBy(String source) {
    return uses(design.linksFrom(source));
  }

  /** The nodes that a target means, as a {@link Wiring.Need} of the source names it. */
  public List<String> targets(String source, String target) {
    return EdgeBuilder.targets(this, source, target);
  }

  /** The nodes that a target such as {@code technology:redis} can mean, connected or not. */
  public List<String> fitting(String target) {
    return nodes.values().stream()
        .filter(it -> EdgeBuilder.fits(target, it))
        .map(RuleSubject::id)
        .toList();
  }

  /** All edges, by source. */
  public List<Edge> edges() {
    return nodes.keySet().stream().flatMap(id -> edgesFrom(id).stream()).toList();
  }

  /**
   * The edges that begin at a node. Rules do not need their types, so these are found on first use.
   */
  public synchronized List<Edge> edgesFrom(String source) {
    if (edges == null) {
      UnusedAddresses unusedAddresses = new UnusedAddresses(design, this);
      edges = new HashMap<>(new EdgeBuilder(design, this).bySource());
      // An address that the source's code is not seen to call must not count for all its work.
      edges.replaceAll(
          (id, sourceEdges) -> sourceEdges.stream().map(unusedAddresses::narrowed).toList());
    }
    return edges.getOrDefault(source, List.of());
  }

  /** What users and other systems do, the public entry points first. */
  public List<SystemFunction> functions() {
    if (functions == null) {
      functions = new FunctionFinder(design, this).functions();
    }
    return functions;
  }

  /** Whether the settings of the source hold the address of the target. */
  public boolean hasAddress(String source, String target) {
    return usesBy(source).stream().anyMatch(it -> it.target().equals(target) && it.hasAddress());
  }

  /** Whether a published port or a routing rule lets requests in at a node. */
  public boolean isExposed(String id) {
    Roles roles = Roles.of(design);
    return roles.isPublished(id)
        || roles.hasRules(id)
        || !roles.entries(id).isEmpty()
        || design.linksTo(id).stream().anyMatch(it -> it.kind() == ConnectionKind.USER);
  }

  /** Whether it publishes a port, but neither has routing rules nor is the target of one. */
  public boolean isOnlyPublished(String id) {
    Roles roles = Roles.of(design);
    return roles.isPublished(id) && !roles.hasRules(id) && roles.entries(id).isEmpty();
  }
}
