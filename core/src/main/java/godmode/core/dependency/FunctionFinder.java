package godmode.core.dependency;

import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.design.Service;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.DetectedWiring;
import godmode.core.evidence.Wiring;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.naming.RouteMeaning;
import godmode.core.naming.ServiceName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the functions of a deployment. A public entry is followed through proxies to the routes in
 * the code, as far as these are known. An application that nothing leads to is a function itself.
 */
final class FunctionFinder {
  private static final Set<ComponentType> APPLICATIONS =
      EnumSet.of(
          ComponentType.SERVICE,
          ComponentType.WEB_APP,
          ComponentType.GATEWAY,
          ComponentType.WEB_SERVER,
          ComponentType.LOAD_BALANCER,
          ComponentType.AUTH_SERVER);

  private final Design design;
  private final DependencyGraph graph;
  private final Map<String, ServiceName> names;
  private final Map<String, Set<SystemFunction.Start>> starts = new LinkedHashMap<>();
  private final Map<String, List<DetectedWiring>> routes = new HashMap<>();
  private final Set<String> entered = new HashSet<>();

  FunctionFinder(Design design, DependencyGraph graph) {
    this.design = design;
    this.graph = graph;
    this.names = ServiceName.allOf(design);
  }

  List<SystemFunction> functions() {
    entries(Wiring.EntryKind.ROUTE)
        .forEach(
            it -> routes.computeIfAbsent(entry(it).handler(), unused -> new ArrayList<>()).add(it));
    entries(Wiring.EntryKind.PUBLIC).forEach(this::addPublic);
    design.links().stream()
        .filter(it -> it.kind() == ConnectionKind.USER)
        .forEach(it -> addUnlessEntered(it.target(), it.places()));
    Stream.concat(entries(Wiring.EntryKind.MESSAGE), entries(Wiring.EntryKind.SCHEDULE))
        .filter(it -> graph.node(entry(it).handler()).isPresent())
        .forEach(this::addBackgroundWork);
    boolean hasRequests =
        starts.values().stream()
            .flatMap(Set::stream)
            .anyMatch(it -> it.by() == SystemFunction.Cause.REQUEST);
    // Without any known request, the application that its workers call is the one that users reach.
    Set<String> needed =
        graph.edges().stream()
            .filter(it -> graph.node(it.source()).filter(FunctionFinder::isApplication).isPresent())
            .filter(it -> !mayActAsUser(it) && (hasRequests || !isBackground(it.source())))
            .map(Edge::target)
            .collect(Collectors.toSet());
    boolean deploysAny =
        design.services().stream().anyMatch(it -> isApplication(it) && isDeployed(it));
    design.services().stream()
        .filter(
            it -> isApplication(it) && !needed.contains(it.id()) && (isDeployed(it) || !deploysAny))
        .sorted(Comparator.comparing(it -> is(it.id(), ServiceName::isTool)))
        .forEach(this::addUncalled);
    addDeclaredServices();
    return found();
  }

  private List<SystemFunction> found() {
    return starts.entrySet().stream()
        .map(it -> new SystemFunction(it.getKey(), List.copyOf(it.getValue())))
        .toList();
  }

  /** A service that a declared function names, and that no entry leads to, starts as a whole. */
  private void addDeclaredServices() {
    List<SystemFunction> detected = found();
    design.functions().stream()
        .flatMap(it -> it.covers().stream())
        .distinct()
        .filter(it -> graph.node(it).isPresent() && Cover.members(List.of(it), detected).isEmpty())
        .forEach(
            it ->
                add(
                    it,
                    new SystemFunction.Start(List.of(), it, "", causeOfUncalled(it), List.of())));
  }

  /** A test runner or a base image is a function only in a deployment that has no other. */
  private void addUncalled(Service service) {
    if (starts.isEmpty()
        || routes.containsKey(service.id())
        || !is(service.id(), ServiceName::isTool)) {
      addUnlessEntered(service.id(), List.of());
    }
  }

  /** Load generators and bots call a site as its users do. */
  private boolean mayActAsUser(Edge edge) {
    return is(edge.source(), ServiceName::isTool)
        || (is(edge.target(), ServiceName::isSite)
            && !edge.forwards()
            && !is(edge.source(), ServiceName::servesRequests));
  }

  /** Routes that only sign users in, or serve files, cannot be all that an application does. */
  private boolean showPurpose(List<DetectedWiring> known, String handler) {
    ServiceName service = names.getOrDefault(handler, ServiceName.of(handler));
    return known.stream()
        .map(it -> entry(it).function())
        .anyMatch(
            it ->
                !RouteMeaning.isRoute(it)
                    || RouteMeaning.of(it, "", service).showsPurposeOf(service));
  }

  private boolean isBackground(String service) {
    return is(service, it -> it.isWorker() || it.isScheduler());
  }

  private boolean is(String service, Predicate<ServiceName> named) {
    return names.containsKey(service) && named.test(names.get(service));
  }

  /** What starts the work of an application to which no request is known to come. */
  private SystemFunction.Cause causeOfUncalled(String service) {
    if (graph.usesBy(service).stream().anyMatch(it -> it.kind() == ConnectionKind.CONSUME)) {
      return SystemFunction.Cause.MESSAGE;
    }
    if (is(service, ServiceName::isScheduler)) {
      return SystemFunction.Cause.SCHEDULE;
    }
    return is(service, ServiceName::isWorker)
        ? SystemFunction.Cause.MESSAGE
        : SystemFunction.Cause.REQUEST;
  }

  /** A route for all other paths that needs nothing only answers that they do not exist. */
  private boolean isFallback(Wiring.Entry route) {
    return route.function().equals("/*")
        && routes.getOrDefault(route.handler(), List.of()).size() > 1
        && graph.edgesFrom(route.handler()).stream().noneMatch(it -> it.route().equals("/*"));
  }

  private static boolean isDeployed(Service service) {
    return service.facts().mentions(Attributes.ORCHESTRATOR)
        || service.facts().mentions(Attributes.PLATFORM);
  }

  private static boolean isApplication(RuleSubject node) {
    return APPLICATIONS.contains(DependencyGraph.typeOf(node));
  }

  private Stream<DetectedWiring> entries(Wiring.EntryKind kind) {
    return design.wiring().stream()
        .filter(it -> it.wiring() instanceof Wiring.Entry entry && entry.kind() == kind);
  }

  private static Wiring.Entry entry(DetectedWiring detected) {
    return (Wiring.Entry) detected.wiring();
  }

  private void addPublic(DetectedWiring detected) {
    Wiring.Entry entry = entry(detected);
    List<String> way =
        Stream.of(entry.through(), entry.gatekeepers(), List.of(entry.handler()))
            .flatMap(List::stream)
            .filter(id -> graph.node(id).isPresent())
            .distinct()
            .toList();
    List<SourceLocation> evidence = detected.at().stream().toList();
    if (way.isEmpty()) {
      return;
    }
    String last = way.get(way.size() - 1);
    List<String> through = way.subList(0, way.size() - 1);
    entered.addAll(through);
    if (last.equals(entry.handler())) {
      enter(entry.function(), through, last, evidence, new HashSet<>());
    } else {
      entered.add(last);
      add(
          entry.function(),
          new SystemFunction.Start(
              through, last, entry.function(), SystemFunction.Cause.REQUEST, evidence));
    }
  }

  private void addBackgroundWork(DetectedWiring detected) {
    Wiring.Entry entry = entry(detected);
    if (!routes.containsKey(entry.handler())) {
      entered.add(entry.handler());
    }
    add(
        entry.function(),
        new SystemFunction.Start(
            List.of(),
            entry.handler(),
            entry.function(),
            entry.kind() == Wiring.EntryKind.MESSAGE
                ? SystemFunction.Cause.MESSAGE
                : SystemFunction.Cause.SCHEDULE,
            detected.at().stream().toList()));
  }

  private void addUnlessEntered(String component, List<SourceLocation> evidence) {
    if (!entered.contains(component) && graph.node(component).isPresent()) {
      enter(component, List.of(), component, evidence, new HashSet<>());
    }
  }

  /**
   * Adds the routes of a handler, those of the targets of a proxy, or else the handler as a whole.
   */
  private void enter(
      String name,
      List<String> through,
      String handler,
      List<SourceLocation> evidence,
      Set<String> visited) {
    visited.add(handler);
    entered.add(handler);
    List<Edge> forwarded =
        graph.edgesFrom(handler).stream()
            .filter(it -> it.forwards() && !visited.contains(it.target()))
            .toList();
    List<String> further = Stream.concat(through.stream(), Stream.of(handler)).toList();
    for (Edge edge : forwarded) {
      if (!visited.contains(edge.target())) {
        enter(
            forwarded.size() == 1 && !name.equals(handler) ? name : edge.target(),
            further,
            edge.target(),
            edge.evidence(),
            visited);
      }
    }
    List<DetectedWiring> own =
        routes.getOrDefault(handler, List.of()).stream()
            .filter(it -> !isFallback(entry(it)))
            .toList();
    for (DetectedWiring route : own) {
      add(
          entry(route).function(),
          new SystemFunction.Start(
              through,
              handler,
              entry(route).function(),
              SystemFunction.Cause.REQUEST,
              route.at().stream().toList()));
    }
    if (forwarded.isEmpty() && !showPurpose(own, handler)) {
      boolean isUncalled = name.equals(handler) && evidence.isEmpty();
      add(
          name,
          new SystemFunction.Start(
              through,
              handler,
              "",
              isUncalled ? causeOfUncalled(handler) : SystemFunction.Cause.REQUEST,
              evidence));
    }
  }

  /** Equal routes of two services are two functions. */
  private void add(String name, SystemFunction.Start start) {
    boolean isTaken =
        !start.route().isEmpty()
            && starts.getOrDefault(name, Set.of()).stream()
                .anyMatch(it -> !it.handler().equals(start.handler()));
    starts
        .computeIfAbsent(
            isTaken ? name + " of " + start.handler() : name, unused -> new LinkedHashSet<>())
        .add(start);
  }
}
