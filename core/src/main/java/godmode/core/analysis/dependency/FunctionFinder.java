package godmode.core.analysis.dependency;

import godmode.core.assembly.design.Design;
import godmode.core.assembly.design.Service;
import godmode.core.assembly.evidence.ConnectionKind;
import godmode.core.assembly.evidence.DetectedWiring;
import godmode.core.assembly.evidence.PublishedPort;
import godmode.core.assembly.evidence.Wiring;
import godmode.core.assembly.naming.ServiceName;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.ComponentType;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the functions of a deployment, which are the pieces of work that requests, messages and
 * schedules start. A public entry, such as an ingress rule, is followed through proxies to the
 * routes in the code, as far as these are known. An application that nothing leads to is a function
 * itself.
 *
 * <p>To enter a component means to add its routes as functions.
 */
final class FunctionFinder {
  private final Design design;
  private final DependencyGraph graph;
  private final Roles roles;
  private final Requests requests;
  private final Entrances entrances;

  private final Map<String, Set<SystemFunction.Start>> startsByFunction = new LinkedHashMap<>();

  /** The components whose functions have been added, or which an added function passes. */
  private final Set<String> enteredComponents = new HashSet<>();

  FunctionFinder(Design design, DependencyGraph graph) {
    this.design = design;
    this.graph = graph;
    this.roles = Roles.of(design);
    this.requests = new Requests(design, graph);
    this.entrances = new Entrances(design, graph, requests);
  }

  List<SystemFunction> functions() {
    entries(Wiring.EntryKind.PUBLIC).forEach(this::addPublic);
    openPorts().entrySet().stream()
        .filter(it -> !entrances.servesOnlyServices(it.getKey()))
        // Proxies come first, so that their targets are entered through them.
        .sorted(Comparator.comparing(it -> requests.isBehindProxy(it.getKey())))
        .forEach(it -> addUnlessEntered(it.getKey(), it.getValue()));
    design.wiring().forEach(this::addMailServer);
    Stream.concat(entries(Wiring.EntryKind.MESSAGE), entries(Wiring.EntryKind.SCHEDULE))
        .filter(detected -> graph.node(entry(detected).handler()).isPresent())
        .forEach(this::addBackgroundWork);
    boolean hasRequests =
        startsByFunction.values().stream()
            .flatMap(Set::stream)
            .anyMatch(it -> it.by() == SystemFunction.Cause.REQUEST);
    // Without any known request, the application that its workers call is the one that users reach.
    // An application that another one calls is a helper, whose routes are not functions for users.
    Set<String> neededByApplications =
        graph.edges().stream()
            .filter(it -> roles.isApplication(it.source()))
            .filter(it -> hasRequests || !roles.takesNoRequests(it.source()))
            // A start order does not show a call.
            .filter(
                it ->
                    it.basis() != Wiring.Basis.CONNECTION
                        || graph.usesBy(it.source()).stream()
                            .noneMatch(
                                link ->
                                    link.target().equals(it.target())
                                        && link.kind() == ConnectionKind.START_ORDER))
            .map(Edge::target)
            .collect(Collectors.toSet());
    List<Service> applications =
        design.services().stream().filter(it -> roles.isApplication(it.id())).toList();
    boolean isAnyDeployed = applications.stream().anyMatch(FunctionFinder::isDeployed);
    // Beside containers that only run products, the applications are started by hand.
    boolean isAnyRouteDeployed =
        applications.stream().anyMatch(it -> isDeployed(it) && !roles.routes(it.id()).isEmpty());
    applications.stream()
        .filter(
            it ->
                isDeployed(it)
                    || !isAnyDeployed
                    || (!isAnyRouteDeployed && roles.hasWebApi(it.id())))
        .map(Service::id)
        .filter(it -> !neededByApplications.contains(it) || entrances.servesUsersToo(it))
        .sorted(Comparator.comparing(it -> !requests.to(it).isEmpty()))
        .forEach(it -> addUnlessEntered(it, List.of()));
    addDeclaredServices();
    applications.forEach(it -> guessBehindTools(it.id(), hasRequests));
    return functionsFoundSoFar();
  }

  /** The applications whose ports are for users: those of the fronts, or else all. */
  private Map<String, List<SourceLocation>> openPorts() {
    Map<String, List<SourceLocation>> ports = new LinkedHashMap<>();
    design.links().stream()
        .filter(it -> it.kind() == ConnectionKind.USER)
        .forEach(it -> ports.putIfAbsent(it.target(), it.places()));
    // The topology also takes a service for the front if it is only named like a gateway.
    if (ports.keySet().stream().noneMatch(roles::isGateway)) {
      for (DetectedWiring detected : design.wiring()) {
        if (detected.wiring() instanceof PublishedPort port
            && roles.hasType(port.owner(), it -> it == ComponentType.SERVICE)) {
          ports.putIfAbsent(port.owner(), detected.at().stream().toList());
        }
      }
    }
    return ports;
  }

  private List<SystemFunction> functionsFoundSoFar() {
    return startsByFunction.entrySet().stream()
        .map(it -> new SystemFunction(it.getKey(), List.copyOf(it.getValue())))
        .toList();
  }

  /** Mail does not pass the proxies of the web. A mailbox for tests has other ports. */
  private void addMailServer(DetectedWiring detected) {
    if (detected.wiring() instanceof PublishedPort port
        && port.isForMail()
        && roles.isApplication(port.owner())
        && enteredComponents.add(port.owner())) {
      enter(
          port.owner(),
          Access.DIRECT,
          port.owner(),
          detected.at().stream().toList(),
          new HashSet<>());
    }
  }

  /** A service that a declared function names is one that users reach, even if no file says how. */
  private void addDeclaredServices() {
    List<SystemFunction> detectedFunctions = functionsFoundSoFar();
    design.functions().stream()
        .flatMap(it -> it.covers().stream())
        .map(this::serviceOf)
        .distinct()
        .filter(it -> graph.node(it).isPresent())
        .forEach(
            service -> {
              if (!enteredComponents.contains(service) && roles.hasPurposefulRoute(service)) {
                enter(service, entrances.accessTo(service), service, List.of(), new HashSet<>());
              } else if (detectedFunctions.stream().noneMatch(new Cover(service)::has)) {
                add(
                    service,
                    startOfAllWork(
                        service, entrances.accessTo(service), causeOfUncalled(service), List.of()));
              }
            });
  }

  /** The service whose route an item such as {@code POST /jobs of planner} names; else the item. */
  private String serviceOf(String cover) {
    int end = cover.lastIndexOf(Cover.OF);
    String service = cover.substring(end < 0 ? 0 : end + Cover.OF.length());
    return end >= 0 && roles.routeNames(service).anyMatch(cover.substring(0, end)::equals)
        ? service
        : cover;
  }

  /**
   * Tests, and workers where no way in is known, probably call an application that users reach too.
   */
  private void guessBehindTools(String id, boolean hasRequests) {
    List<ServiceName> callers =
        requests.to(id).stream().map(it -> ServiceName.of(it.source())).toList();
    if (!enteredComponents.contains(id)
        && !startsByFunction.containsKey(id)
        && !callers.isEmpty()
        && callers.stream()
            .allMatch(it -> it.isTool() || (!hasRequests && (it.isWorker() || it.isScheduler())))) {
      Access guessed = new Access(List.of(), Set.of(id), Set.of(), Access.Way.UNKNOWN);
      add(id, startOfAllWork(id, guessed, SystemFunction.Cause.REQUEST, List.of()));
    }
  }

  /** Guesses what starts the work of an application to which no request is known to come. */
  private SystemFunction.Cause causeOfUncalled(String service) {
    if (roles.consumes(service)) {
      return SystemFunction.Cause.MESSAGE;
    }
    if (ServiceName.of(service).isScheduler()) {
      return SystemFunction.Cause.SCHEDULE;
    }
    return ServiceName.of(service).isWorker()
        ? SystemFunction.Cause.MESSAGE
        : SystemFunction.Cause.REQUEST;
  }

  /**
   * Whether a route is a catch-all beside other routes that needs no component, so that it only
   * answers "not found".
   */
  private boolean isFallback(Wiring.Entry route) {
    return route.function().equals("/*")
        && roles.routes(route.handler()).size() > 1
        && graph.edgesFrom(route.handler()).stream().noneMatch(it -> it.route().equals("/*"));
  }

  private static boolean isDeployed(Service service) {
    return service.facts().mentions(Attributes.ORCHESTRATOR)
        || service.facts().mentions(Attributes.PLATFORM);
  }

  private Stream<DetectedWiring> entries(Wiring.EntryKind kind) {
    return design.wiring().stream()
        .filter(
            detected -> detected.wiring() instanceof Wiring.Entry entry && entry.kind() == kind);
  }

  private static Wiring.Entry entry(DetectedWiring detected) {
    return (Wiring.Entry) detected.wiring();
  }

  private void addPublic(DetectedWiring detected) {
    Wiring.Entry entry = entry(detected);
    Access access = entrances.accessBy(entry);
    List<String> through = access.through();
    List<SourceLocation> evidence = detected.at().stream().toList();
    enteredComponents.addAll(entry.through());
    enteredComponents.addAll(entry.gatekeepers());
    if (graph.node(entry.handler()).isPresent()) {
      enter(entry.function(), access, entry.handler(), evidence, new HashSet<>());
    } else if (!through.isEmpty()) {
      // The handler is not in the deployment, so the last proxy on the way takes its place.
      int lastIndex = through.size() - 1;
      add(
          entry.function(),
          new SystemFunction.Start(
              access.toLast(),
              through.get(lastIndex),
              entry.function(),
              SystemFunction.Cause.REQUEST,
              evidence));
    }
  }

  private void addBackgroundWork(DetectedWiring detected) {
    Wiring.Entry entry = entry(detected);
    // An application that also has routes still needs to be entered for them.
    if (roles.routes(entry.handler()).isEmpty()) {
      enteredComponents.add(entry.handler());
    }
    add(
        entry.function(),
        new SystemFunction.Start(
            Access.DIRECT,
            entry.handler(),
            entry.function(),
            entry.kind() == Wiring.EntryKind.MESSAGE
                ? SystemFunction.Cause.MESSAGE
                : SystemFunction.Cause.SCHEDULE,
            detected.at().stream().toList()));
  }

  private void addUnlessEntered(String component, List<SourceLocation> evidence) {
    if (!enteredComponents.contains(component) && graph.node(component).isPresent()) {
      enter(component, entrances.accessTo(component), component, evidence, new HashSet<>());
    }
  }

  /**
   * Adds the routes of a handler, those of the targets of a proxy, or else the handler as a whole.
   *
   * @param name the name that the function gets if it is the handler as a whole: that of the public
   *     entry, or else the handler's id
   * @param handler the id of the component that receives the requests
   * @param visited the components already entered from this entry, so that a cycle of proxies ends
   */
  private void enter(
      String name,
      Access access,
      String handler,
      List<SourceLocation> evidence,
      Set<String> visited) {
    visited.add(handler);
    enteredComponents.add(handler);
    List<Edge> forwardingEdges =
        requests.forwardsOf(handler).stream().filter(it -> !visited.contains(it.target())).toList();
    for (Edge edge : forwardingEdges) {
      // A target with a rule is entered through that rule, which also names its authentication
      // proxies.
      if (!visited.contains(edge.target()) && !roles.hasRule(handler, edge.target())) {
        enter(
            forwardingEdges.size() == 1 && !name.equals(handler) ? name : edge.target(),
            requests.along(edge, access).perhapsPast(entrances.frontsOf(edge.target())),
            edge.target(),
            edge.evidence(),
            visited);
      }
    }
    List<DetectedWiring> handlerRoutes =
        roles.routes(handler).stream().filter(detected -> !isFallback(entry(detected))).toList();
    for (DetectedWiring route : handlerRoutes) {
      add(
          entry(route).function(),
          new SystemFunction.Start(
              access,
              handler,
              entry(route).function(),
              SystemFunction.Cause.REQUEST,
              route.at().stream().toList()));
    }
    boolean isProxy =
        !forwardingEdges.isEmpty() || (roles.isGateway(handler) && roles.hasRules(handler));
    // Without routes that do real work, the application as a whole is the function.
    if (!isProxy && !roles.hasPurposefulRoute(handler)) {
      // Neither a public entry, which would have given its name, nor a port, which would be
      // evidence, leads here.
      boolean isUncalled = name.equals(handler) && evidence.isEmpty();
      SystemFunction.Cause cause =
          isUncalled ? causeOfUncalled(handler) : SystemFunction.Cause.REQUEST;
      add(name, startOfAllWork(handler, access, cause, evidence));
    }
  }

  /** The start of all the work of a component. Messages and schedules do not come from users. */
  private static SystemFunction.Start startOfAllWork(
      String handler, Access access, SystemFunction.Cause cause, List<SourceLocation> evidence) {
    return new SystemFunction.Start(
        cause == SystemFunction.Cause.REQUEST ? access : Access.DIRECT,
        handler,
        /* route= */ "",
        cause,
        evidence);
  }

  /** Equal routes of two services are two functions. */
  private void add(String name, SystemFunction.Start start) {
    // The start of all the work of a component has no route; several of those may share a function.
    boolean isNameTaken =
        !start.route().isEmpty()
            && startsByFunction.getOrDefault(name, Set.of()).stream()
                .anyMatch(it -> !it.handler().equals(start.handler()));
    startsByFunction
        .computeIfAbsent(
            isNameTaken ? name + " of " + start.handler() : name, unused -> new LinkedHashSet<>())
        .add(start);
  }
}
