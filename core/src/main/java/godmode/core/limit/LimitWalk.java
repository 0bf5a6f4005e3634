package godmode.core.limit;

import godmode.core.design.CodeFlow;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.evidence.Limit;
import godmode.core.evidence.Limit.Kind;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Walks the connections of one deployment once, and compares the limits at their ends, such as the
 * timeouts of a proxy and of the server behind it. Where the files allow several values, it takes
 * the one that is least likely to conflict.
 */
public final class LimitWalk {
  private final Design design;
  private final LimitIndex limits;
  private final RequestPaths paths;
  private final Map<String, Set<Comparison>> comparisonsByComponent = new HashMap<>();

  private LimitWalk(Design design) {
    this.design = design;
    this.limits = new LimitIndex(design);
    this.paths = new RequestPaths(design, limits);
    for (Hop hop : paths.hops()) {
      compareReuse(hop);
      if (hop.use() != Hop.Use.DATA) {
        compareResponses(hop);
        compareAttempts(hop);
      }
    }
    for (String owner : limits.owners()) {
      component(owner).ifPresent(this::compareOwnCalls);
      component(owner).ifPresent(this::compareShutdown);
    }
  }

  /** The walk of a design, which is made once. */
  public static LimitWalk of(Design design) {
    return design.derived(LimitWalk.class, LimitWalk::new);
  }

  /** The comparisons that concern a component, from the outermost hop inwards. */
  public List<Comparison> comparisons(String component, Comparison.Type... types) {
    return comparisonsByComponent.getOrDefault(component, Set.of()).stream()
        .filter(it -> List.of(types).contains(it.type()))
        .toList();
  }

  /** The pools that lead to a store or a pooler; empty if nothing is known to limit them. */
  public Optional<ConnectionBudget> connections(RuleSubject server) {
    return new ConnectionBudgets(design, limits, paths).of(server);
  }

  /** Compares the time limit of a method with that of the call inside it. */
  public static Comparison nestedWait(CodeFlow flow) {
    return Comparisons.response(
        flow.owner(),
        List.of(
            bound(flow, Kind.RESPONSE, Attributes.CALLER_TIMEOUT),
            bound(flow, Kind.RESPONSE, Attributes.LONGEST_CALL)));
  }

  /** Judges the attempts of retried methods that call each other. */
  public static Comparison nestedRetries(CodeFlow flow) {
    return Comparisons.attempts(
        flow.owner(), List.of(bound(flow, Kind.ATTEMPTS, Attributes.MAX_ATTEMPTS)));
  }

  private static Bound bound(CodeFlow flow, Kind kind, Attribute<?> attribute) {
    return Bound.of(flow.owner(), flow.id(), kind, "", flow.fact(attribute));
  }

  /**
   * Compares how long both ends keep a connection open. An HTTP server announces the end of a
   * connection's lifetime and a store does not, so only a store's lifetime is compared.
   */
  private void compareReuse(Hop hop) {
    List<Bound> lifetimes = limits.ofClient(hop, Kind.LIFETIME);
    List<Bound> clientIdleTimes = new ArrayList<>(limits.ofClient(hop, Kind.IDLE));
    // The lifetime of a connection also limits how long it can be idle.
    if (!clientIdleTimes.isEmpty() || hop.use() == Hop.Use.DATA) {
      clientIdleTimes.addAll(lifetimes);
    }
    compareReuse(hop, clientIdleTimes, Kind.IDLE);
    if (hop.use() == Hop.Use.DATA) {
      compareReuse(hop, lifetimes, Kind.LIFETIME);
    }
  }

  private void compareReuse(Hop hop, List<Bound> clientLimits, Kind serverKind) {
    Optional<Bound> client = Bound.smallest(clientLimits);
    Optional<Bound> server = Bound.largest(limits.ofServer(hop.to(), serverKind));
    if (client.isPresent()
        && server.isPresent()
        && isWorthComparing(hop, client.get(), server.get())) {
      String component = hop.use() == Hop.Use.DATA ? hop.from().owner() : componentOf(hop);
      add(Comparisons.reuse(component, hop, client.get(), server.get()));
    }
  }

  /**
   * An HTTP client without any idle time relies on seeing the server close a connection. That says
   * nothing about this system, unless somebody has chosen the server's time.
   */
  private static boolean isWorthComparing(Hop hop, Bound client, Bound server) {
    return hop.use() == Hop.Use.DATA
        || !client.value().isUnlimited()
        || !client.isDefault()
        || !server.isDefault();
  }

  /**
   * Compares how long callers wait with how long the target of a hop may work. A caller that gives
   * up early is often intended, unless the callee was given more time.
   */
  private void compareResponses(Hop hop) {
    for (Bound serverTimeout : limits.ofServer(hop.to(), Kind.RESPONSE)) {
      if (mayBeRaisedOnPurpose(serverTimeout)) {
        paths
            .endingWith(hop)
            .forEach(path -> compareResponses(componentOf(hop), path, serverTimeout));
      }
    }
    if (hop.to().layer() == Limit.Layer.SERVER) {
      longestCall(hop.to().owner())
          .ifPresent(
              call ->
                  paths
                      .endingWith(hop)
                      .forEach(path -> compareResponses(componentOf(hop), path, call)));
    }
    // A proxy whose timeout was raised needs the hops before it to wait that long too.
    for (Bound proxyTimeout : limits.ofClient(hop, Kind.RESPONSE)) {
      if (mayBeRaisedOnPurpose(proxyTimeout) && hop.use() == Hop.Use.FORWARD) {
        for (List<Hop> path : paths.endingWith(hop)) {
          compareResponses(componentOf(hop), path.subList(0, path.size() - 1), proxyTimeout);
        }
      }
    }
  }

  /** A server that ends a request also ends the calls that its handler still waits for. */
  private void compareOwnCalls(RuleSubject workload) {
    Stage server = new Stage(workload.id(), Limit.Layer.SERVER);
    Optional<Bound> requestTimeout = Bound.largest(limits.ofServer(server, Kind.RESPONSE));
    Optional<Bound> callTimeout = longestCall(workload.id());
    if (requestTimeout.isPresent() && callTimeout.isPresent()) {
      add(Comparisons.response(workload.id(), List.of(requestTimeout.get(), callTimeout.get())));
    }
  }

  private Optional<Bound> longestCall(String owner) {
    return Bound.largest(limits.ofProcess(owner, Kind.RESPONSE));
  }

  /**
   * Whether a time may have been raised deliberately. An unlimited time was not: it leaves the
   * limit to another layer.
   */
  private boolean mayBeRaisedOnPurpose(Bound timeout) {
    return !timeout.isKnown() || (limits.isRaised(timeout) && !timeout.value().isUnlimited());
  }

  /**
   * Compares the callers on a path with the time that the work may take. An application that calls
   * a service may use only its quick routes, so its limit counts only if it retries while the first
   * request is still running.
   */
  private void compareResponses(String component, List<Hop> path, Bound workTimeout) {
    List<Bound> chain = new ArrayList<>(List.of(workTimeout));
    String route = workTimeout.route();
    for (int i = path.size() - 1; i >= 0; i--) {
      Hop hop = path.get(i);
      boolean isCall = hop.use() == Hop.Use.CALL;
      if (!isCall || retries(hop, route).filter(Bound::isKnown).isPresent()) {
        onRoute(limits.ofClient(hop, Kind.RESPONSE), route).ifPresent(it -> chain.add(0, it));
      }
      // Earlier hops carry another request, which the application itself answers.
      if (isCall) {
        break;
      }
    }
    if (chain.size() > 1) {
      add(Comparisons.response(component, chain));
    }
  }

  /**
   * Multiplies the attempts on each path that ends with this hop. Proxies repeat a request by
   * default only if it fails early, so only configured values count.
   */
  private void compareAttempts(Hop lastHop) {
    if (onRoute(limits.ofClient(lastHop, Kind.ATTEMPTS), "").isEmpty()) {
      return;
    }
    for (List<Hop> path : paths.endingWith(lastHop)) {
      List<Bound> chain = new ArrayList<>();
      String route = "";
      for (int i = path.size() - 1; i >= 0; i--) {
        Optional<Bound> attempts = retries(path, i, route);
        // A path whose last hop does not retry is compared at the hop that does.
        if (attempts.isEmpty() && i == path.size() - 1) {
          break;
        }
        attempts.ifPresent(it -> chain.add(0, it));
        String narrowedRoute = attempts.map(Bound::route).filter(it -> !it.isEmpty()).orElse(route);
        // Before an application's own call, the request is another one with an unknown route.
        route = path.get(i).use() == Hop.Use.CALL ? "" : narrowedRoute;
      }
      if (chain.size() > 1) {
        add(Comparisons.attempts(componentOf(lastHop), chain));
      }
    }
  }

  /** The default of a mesh repeats failed responses too, if the caller has a sidecar. */
  private Optional<Bound> retries(List<Hop> path, int index, String route) {
    Hop hop = path.get(index);
    boolean isWithinMesh =
        hop.from().layer() == Limit.Layer.MESH
            && index > 0
            && path.get(index - 1).use() == Hop.Use.CALL
            && paths.stagesOf(path.get(index - 1).from().owner()).stream()
                .anyMatch(it -> it.layer() == Limit.Layer.MESH);
    return isWithinMesh
        ? onRoute(limits.ofClient(hop, Kind.ATTEMPTS), route)
            .filter(it -> !it.isKnown() || it.amount() > 1)
        : retries(hop, route);
  }

  private Optional<Bound> retries(Hop hop, String route) {
    return onRoute(limits.ofClient(hop, Kind.ATTEMPTS), route)
        .filter(it -> !it.isKnown() || (it.value().isWritten() && it.amount() > 1));
  }

  /**
   * Returns the largest bound that some request below a route gets: that of a more specific route,
   * or of the longest prefix of this one.
   */
  private static Optional<Bound> onRoute(List<Bound> bounds, String route) {
    int longestPrefix =
        bounds.stream()
            .filter(it -> route.startsWith(it.route()))
            .mapToInt(it -> it.route().length())
            .max()
            .orElse(0);
    return Bound.largest(
        bounds.stream()
            .filter(
                bound ->
                    bound.route().startsWith(route)
                        || (route.startsWith(bound.route())
                            && bound.route().length() == longestPrefix))
            .toList());
  }

  /**
   * Compares the grace period with the time that a shutdown takes. The default drain time of a
   * server is ignored, because requests usually end long before it; a job runner needs its own to
   * put unfinished jobs back. A drain without a limit takes as long as the work does, which is
   * unknown.
   */
  private void compareShutdown(RuleSubject workload) {
    String id = workload.id();
    List<Bound> gracePeriods = limits.ofProcess(id, Kind.GRACE_PERIOD);
    Optional<Bound> platformGrace =
        Bound.largest(gracePeriods.stream().filter(Bound::isOfPlatform).toList());
    List<Bound> drains =
        limits.ofProcess(id, Kind.DRAIN).stream()
            .filter(it -> !it.value().isUnlimited())
            .filter(
                it -> it.value().origin() != Limit.Origin.DEFAULT || !limits.acceptsConnections(it))
            .toList();
    List<Bound> chain = new ArrayList<>();
    Bound.largest(limits.ofProcess(id, Kind.STOP_DELAY)).ifPresent(chain::add);
    Bound.largest(drains).ifPresent(chain::add);
    if (platformGrace.isPresent() && !chain.isEmpty()) {
      chain.add(platformGrace.get());
      add(Comparisons.shutdown(id, chain));
    }
    // A process manager in the container starts to count only when the signal reaches it.
    for (Bound managerGrace : gracePeriods.stream().filter(it -> !it.isOfPlatform()).toList()) {
      Bound.largest(drains)
          .ifPresent(it -> add(Comparisons.shutdown(id, List.of(it, managerGrace))));
    }
  }

  /** The component that a hop leads to, past any parts that are no components. */
  private String componentOf(Hop hop) {
    return component(hop.to().owner())
        .map(RuleSubject::id)
        .or(() -> paths.behind(hop.to()).filter(id -> component(id).isPresent()).findFirst())
        .orElse(hop.from().owner());
  }

  private Optional<RuleSubject> component(String id) {
    return design.service(id).map(RuleSubject.class::cast).or(() -> design.cluster(id));
  }

  private void add(Comparison comparison) {
    comparisonsByComponent
        .computeIfAbsent(comparison.component(), unused -> new LinkedHashSet<>())
        .add(comparison);
  }
}
