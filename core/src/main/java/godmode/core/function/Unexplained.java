package godmode.core.function;

import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Edge;
import godmode.core.dependency.Step;
import godmode.core.design.Cluster;
import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.evidence.CompatibleProtocols;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.DetectedWiring;
import godmode.core.evidence.Wiring;
import godmode.core.fact.SourceLocation;
import godmode.core.naming.ServiceName;
import godmode.core.vocabulary.EdgeType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a function may need although no followed code shows it. Code is "followed" if the
 * analysis could trace its calls. A "mere connection" is an address or a start order in the files
 * that no followed handler uses.
 *
 * <p>A step is the arrival of the function's work at one component; it "is passed" if the request
 * only goes through a proxy there. The basis of an edge is {@code FILES} if code shows the use,
 * {@code CONNECTION} if only an address does, and {@code UNFOLLOWED} if a call that could not be
 * traced may lead there. An edge or step with an empty route stands for all the work of its
 * component.
 */
final class Unexplained {

  /** The types of component that code uses only through an explicit call. */
  private static final Set<ComponentType> CALLED_TYPES =
      EnumSet.of(ComponentType.SERVICE, ComponentType.WEB_APP, ComponentType.BROKER);

  /** The types of store that the handlers of a service query. */
  private static final Set<ComponentType> QUERIED_TYPES =
      EnumSet.of(ComponentType.DATABASE, ComponentType.SEARCH);

  /** Starts a target that names only a kind of component, as in {@code technology:redis}. */
  private static final String TECHNOLOGY_PREFIX = "technology:";

  private final DependencyGraph graph;

  /** The routes, listeners and schedules of each component. */
  private final Map<String, Set<String>> workByComponent = new HashMap<>();

  /** By component and route: the stores of a kind that it uses, without a known connection. */
  private final Map<List<String>, Set<String>> unconnectedStoresByRoute = new HashMap<>();

  /** The components with routes. */
  private final Set<String> componentsWithRoutes = new HashSet<>();

  /** By component and route: those with calls that were not followed. */
  private final Set<List<String>> routesWithUnfollowedCalls = new HashSet<>();

  /** By component and route: those that may call a service without a known connection. */
  private final Set<List<String>> routesWithUnknownReceiver = new HashSet<>();

  /** The components that a followed handler uses. */
  private final Set<String> usedInCode;

  Unexplained(Design design) {
    this.graph = DependencyGraph.of(design);
    this.usedInCode =
        graph.edges().stream()
            .filter(it -> it.basis() == Wiring.Basis.FILES && !it.route().isEmpty())
            .map(Edge::target)
            .collect(Collectors.toSet());
    for (DetectedWiring detected : design.wiring()) {
      // A public entry is only an address, not work that the code defines.
      if (detected.wiring() instanceof Wiring.Entry entry
          && entry.kind() != Wiring.EntryKind.PUBLIC) {
        workByComponent
            .computeIfAbsent(entry.handler(), unused -> new HashSet<>())
            .add(entry.function());
        if (entry.kind() == Wiring.EntryKind.ROUTE) {
          componentsWithRoutes.add(entry.handler());
        }
      } else if (detected.wiring() instanceof Wiring.Need need) {
        // The code uses a kind of store, but no connection of its service leads to one.
        if (need.target().startsWith(TECHNOLOGY_PREFIX)
            && graph.targets(need.source(), need.target()).isEmpty()) {
          unconnectedStoresByRoute
              .computeIfAbsent(List.of(need.source(), need.route()), unused -> new HashSet<>())
              .addAll(storesOfKind(design, need.target().substring(TECHNOLOGY_PREFIX.length())));
        }
        if (need.basis() == Wiring.Basis.UNFOLLOWED) {
          routesWithUnfollowedCalls.add(List.of(need.source(), need.route()));
        }
        if (List.of(Wiring.Need.ANY_SERVICE, Wiring.Need.ANYWHERE).contains(need.target())) {
          routesWithUnknownReceiver.add(List.of(need.source(), need.route()));
        }
      }
    }
  }

  private static List<String> storesOfKind(Design design, String kind) {
    return design.clusters().stream()
        .filter(
            store ->
                store.type().word().equals(kind)
                    || store
                        .technology()
                        .filter(it -> CompatibleProtocols.areCompatible(kind, it.id()))
                        .isPresent())
        .map(Cluster::id)
        .toList();
  }

  /**
   * Whether every way to a component passes a connection that only its service is known to have,
   * from handlers that were followed without using it.
   */
  boolean isOnlyConnected(String component, List<Step> steps) {
    return steps.stream()
        .filter(it -> it.component().equals(component))
        .allMatch(it -> passesMereConnection(it, steps));
  }

  private boolean passesMereConnection(Step step, List<Step> steps) {
    Step caller = step.previous();
    return caller != null
        && !step.certain()
        && (isMereConnection(caller, step.component(), steps)
            || passesMereConnection(caller, steps));
  }

  private boolean isMereConnection(Step caller, String target, List<Step> steps) {
    String source = caller.component();
    Set<String> knownHandlers = workByComponent.getOrDefault(source, Set.of());
    // Nothing calls a worker. It shares a module or a start order with what is called. Only
    // messages that the source queues for it are a real use.
    if (isWorker(target) && hasOnlyConnection(source, target)) {
      return graph.edgesFrom(source).stream()
          .noneMatch(it -> it.target().equals(target) && it.type() == EdgeType.QUEUED);
    }
    // Without known handlers, nothing shows that the connection is unused. Neither do the handlers
    // of a proxy that only passes the request on.
    if (knownHandlers.isEmpty() || caller.isPassed()) {
      return false;
    }
    if (!hasOnlyConnection(source, target)) {
      return isUnlikelyGuess(source, target, steps);
    }
    // Shared settings gave the source the address, and the code of some handler explains why they
    // have it.
    if (usedInCode.contains(target) && isSharedLine(source, target)) {
      return true;
    }
    Set<String> reachedRoutes =
        steps.stream()
            .filter(it -> it.component().equals(source))
            // A step without a known route may run any route of the component.
            .flatMap(
                it ->
                    knownHandlers.contains(it.route())
                        ? Stream.of(it.route())
                        : knownHandlers.stream())
            .collect(Collectors.toSet());
    // A call that was not followed may be the one that uses the connection.
    if (reachedRoutes.stream()
        .anyMatch(it -> routesWithUnfollowedCalls.contains(List.of(source, it)))) {
      return false;
    }
    ComponentType type = typeOf(target);
    if (type == ComponentType.EXTERNAL_SERVICE) {
      // The client of a provider is not described, so its calls are among those not followed. If
      // only other routes have such calls, these are the ones that use the provider.
      return knownHandlers.stream()
          .anyMatch(it -> routesWithUnfollowedCalls.contains(List.of(source, it)));
    }
    // If the function runs all handlers of the service, one of them must use the address, unless
    // that is only a start order. Frameworks use stores without a call, so a setting counts unless
    // others show such calls.
    return CALLED_TYPES.contains(type)
        ? !reachedRoutes.containsAll(knownHandlers) || isStartOrder(source, target)
        : type.keepsState() && usedInCode.contains(target) && isOnlyInDeployment(source, target);
  }

  /**
   * An unfollowed call probably leads to the database that the other handlers use, unless the
   * service has a store that none of them explains.
   */
  private boolean isUnlikelyGuess(String source, String target, List<Step> steps) {
    Set<String> reachedRoutes =
        steps.stream()
            .filter(it -> it.component().equals(source))
            .map(Step::route)
            .collect(Collectors.toSet());
    List<Edge> edges = graph.edgesFrom(source);
    boolean isGuess =
        // An empty route stands for all the work of the service, which includes the call.
        !reachedRoutes.contains("")
            && edges.stream()
                .filter(it -> it.target().equals(target))
                .filter(it -> it.route().isEmpty() || reachedRoutes.contains(it.route()))
                .map(Edge::basis)
                .collect(Collectors.toSet())
                .equals(Set.of(Wiring.Basis.UNFOLLOWED));
    return isGuess
        && (typeOf(target) != ComponentType.DATABASE
            || edges.stream()
                .map(Edge::target)
                .distinct()
                .anyMatch(
                    it -> QUERIED_TYPES.contains(typeOf(it)) && hasOnlyConnection(source, it)));
  }

  /** Whether a service is named like a worker, and has listeners or schedules but no routes. */
  private boolean isWorker(String component) {
    return typeOf(component) == ComponentType.SERVICE
        && !componentsWithRoutes.contains(component)
        && workByComponent.containsKey(component)
        && ServiceName.of(component).isWorker();
  }

  /** Code that was not followed may send a message to anyone on a broker that nothing explains. */
  private Stream<String> otherUsersOfBrokers(String source) {
    return graph.usesBy(source).stream()
        .map(DependencyLink::target)
        .filter(it -> hasOnlyConnection(source, it) && typeOf(it) == ComponentType.BROKER)
        .flatMap(it -> graph.usesOf(it).stream())
        .map(DependencyLink::source);
  }

  private ComponentType typeOf(String component) {
    return DependencyGraph.typeOf(graph.node(component).orElseThrow());
  }

  /**
   * A line in shared code or shared settings gives an address to all, whether they use it or not.
   */
  private boolean isSharedLine(String source, String target) {
    Set<SourceLocation> linesOfOtherUsers =
        graph.usesOf(target).stream()
            .filter(it -> !it.source().equals(source))
            .flatMap(it -> it.places().stream())
            .collect(Collectors.toSet());
    return links(source, target)
        .allMatch(it -> !it.places().isEmpty() && linesOfOtherUsers.containsAll(it.places()));
  }

  /**
   * Whether only an address ties the source to the target: no code uses it, and no proxy forwards
   * to it. An edge that only delays the start is ignored.
   */
  private boolean hasOnlyConnection(String source, String target) {
    List<Edge> edges =
        graph.edgesFrom(source).stream()
            .filter(it -> it.target().equals(target) && it.type() != EdgeType.STARTUP)
            .toList();
    return !edges.isEmpty()
        && edges.stream()
            .allMatch(
                it ->
                    it.basis() == Wiring.Basis.CONNECTION
                        && it.route().isEmpty()
                        && !it.forwards());
  }

  /**
   * Whether all links are like {@code depends_on} in Compose. A link with a protocol comes from an
   * address.
   */
  private boolean isStartOrder(String source, String target) {
    return links(source, target)
        .allMatch(it -> it.kind() == ConnectionKind.DEPENDENCY && it.protocol().isEmpty());
  }

  /** Whether one file shows the connection, and also shows those of another component. */
  private boolean isOnlyInDeployment(String source, String target) {
    Set<String> files =
        links(source, target)
            .flatMap(it -> it.places().stream())
            .map(SourceLocation::file)
            .collect(Collectors.toSet());
    return files.size() == 1
        && graph.usesOf(target).stream()
            .filter(it -> !it.source().equals(source))
            .flatMap(it -> it.places().stream())
            .anyMatch(it -> files.contains(it.file()));
  }

  private Stream<DependencyLink> links(String source, String target) {
    return graph.usesBy(source).stream().filter(it -> it.target().equals(target));
  }

  /** Whether the work at a step may need more than its edges show. */
  boolean mayNeedMore(Step step) {
    return !step.isPassed()
        && routesWithUnfollowedCalls.contains(List.of(step.component(), step.route()));
  }

  /**
   * The components to which the calls that were not followed can lead.
   *
   * @param maySend false for work that only reads, and so leaves nothing to the consumers of
   *     messages
   */
  Set<String> behindUnfollowedCalls(List<Step> steps, boolean maySend) {
    Deque<String> pending = new ArrayDeque<>();
    for (Step step : steps) {
      List<String> key = List.of(step.component(), step.route());
      pending.addAll(unconnectedStoresByRoute.getOrDefault(key, Set.of()));
      if (routesWithUnfollowedCalls.contains(key)) {
        pending.add(step.component());
        if (maySend) {
          otherUsersOfBrokers(step.component()).forEach(pending::add);
        }
      }
      if (routesWithUnknownReceiver.contains(key)) {
        pending.addAll(componentsWithRoutes);
      }
    }
    Set<String> reachable = new HashSet<>();
    while (!pending.isEmpty()) {
      String component = pending.remove();
      if (reachable.add(component)) {
        // The messages of other routes say nothing about where this one leads.
        graph.edgesFrom(component).stream()
            .filter(it -> it.type() != EdgeType.QUEUED || (maySend && it.route().isEmpty()))
            .forEach(it -> pending.add(it.target()));
      }
    }
    return reachable;
  }
}
