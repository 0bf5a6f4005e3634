package godmode.flows.calls;

import godmode.code.libraries.LibraryNames;
import godmode.code.program.AnnotationUse;
import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode;
import godmode.core.dependency.RequestPattern;
import godmode.core.evidence.Environment;
import godmode.core.vocabulary.EdgeType;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.ModuleAndServiceNames;
import godmode.detectors.app.modules.Modules;
import godmode.detectors.app.spring.ConfiguredAddresses;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.ModuleTypes;
import godmode.flows.trace.SideEffect;
import godmode.flows.trace.TypeReference;
import godmode.formats.ParsedRepository;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up what each method uses outside its process. Every method is visited once. */
final class UsedTargets {
  static final String TECHNOLOGY = "technology:";

  private static final LibraryNames NAMES = LibraryNames.of("needs.yaml");
  private static final Map<String, String> KEYED = LibraryNames.of("stores.yaml").table("keyed");
  private static final Set<String> CACHING = LibraryNames.of("clients.yaml").all("caching");

  private static final String SQL = "sql";
  private static final Map<String, Pattern> DRIVERS =
      NAMES.table("drivers").entrySet().stream()
          .collect(
              Collectors.toMap(Map.Entry::getValue, driver -> Pattern.compile(driver.getKey())));

  /** Calls that are nested more deeply are not followed. */
  private static final int DEPTH_MAX = 40;

  private final ParsedRepository units;
  private final Map<JavaType.Method, List<UsedTarget>> known = new HashMap<>();

  UsedTargets(ParsedRepository units) {
    this.units = units;
  }

  /** What a method uses when a framework calls it, in the default configuration of a module. */
  List<UsedTarget> of(TracedMethod method, String module) {
    return throughProxy(method, 0).stream()
        .map(used -> addressed(used, module).getOrDefault(Environment.DEFAULT, used))
        .toList();
  }

  /** The calls of a method to which a deployment gives another address. */
  Map<Environment, List<UsedTarget>> overrides(TracedMethod method, String module) {
    Map<Environment, List<UsedTarget>> found = new TreeMap<>();
    for (UsedTarget used : throughProxy(method, 0)) {
      Map<Environment, UsedTarget> all = addressed(used, module);
      all.forEach(
          (environment, own) -> {
            if (!own.equals(all.get(Environment.DEFAULT))) {
              found.computeIfAbsent(environment, unused -> new ArrayList<>()).add(own);
            }
          });
    }
    return found;
  }

  /** An HTTP call, with the target that each configuration gives it. */
  private Map<Environment, UsedTarget> addressed(UsedTarget used, String module) {
    Map<Environment, UsedTarget> found = new TreeMap<>();
    if (used.request().isPresent()) {
      WrittenRequest request = used.request().get();
      ConfiguredAddresses.of(units)
          .resolve(module, request.urls())
          .forEach((environment, address) -> found.put(environment, sent(used, request, address)));
    }
    return found;
  }

  /** The route that the code shows to answer a call is more exact than the request. */
  private UsedTarget sent(UsedTarget used, WrittenRequest request, ConfiguredAddresses.Address to) {
    String service =
        ModuleAndServiceNames.of(units, Modules.of(units)).owner(to.target()).orElse(to.target());
    return service.equals(used.target()) && !used.detail().isEmpty()
        ? used
        : used.to(
            to.target(),
            to.path().map(path -> RequestPattern.of(request.verb(), path).toString()).orElse(""));
  }

  /** Whether a method has been asked for, or is called by one that has. */
  boolean isVisited(TracedMethod method) {
    return known.containsKey(method.method());
  }

  private List<UsedTarget> throughProxy(TracedMethod method, int depth) {
    List<UsedTarget> found = new ArrayList<>();
    for (UsedTarget used : inside(method, depth)) {
      found.add(used.atMost(new FailureHandling(method, used.kind()).byProxy()));
    }
    method.method().annotation(CACHING).ifPresent(use -> found.add(cached(method, use)));
    return found;
  }

  /** The annotation shows neither which cache it is, nor what an error handler does. */
  private static UsedTarget cached(TracedMethod method, AnnotationUse use) {
    return new UsedTarget(
        UsedTarget.Kind.KEY_VALUE,
        TECHNOLOGY + "redis",
        "",
        Optional.empty(),
        false,
        new FailureHandling.Outcome(EdgeType.UNKNOWN, "if it holds the method's cache"),
        method.name(),
        use.at());
  }

  private List<UsedTarget> inside(TracedMethod method, int depth) {
    if (depth > DEPTH_MAX) {
      return List.of();
    }
    // Reaching this method again before it is summed up means a cycle.
    List<UsedTarget> earlier = known.putIfAbsent(method.method(), List.of());
    if (earlier != null) {
      return earlier;
    }
    Map<List<?>, UsedTarget> found = new LinkedHashMap<>();
    for (CallSite call : method.callSites()) {
      Map<UsedTarget.Kind, UnaryOperator<UsedTarget>> handlings =
          new EnumMap<>(UsedTarget.Kind.class);
      for (UsedTarget used : behind(method, call, depth)) {
        UnaryOperator<UsedTarget> handling =
            handlings.computeIfAbsent(
                used.kind(), kind -> new FailureHandling(method, kind).at(call));
        found.merge(
            List.of(used.target(), used.detail(), used.request(), used.writes()),
            handling.apply(used),
            UsedTarget::or);
      }
    }
    List<UsedTarget> all = List.copyOf(found.values());
    known.put(method.method(), all);
    return all;
  }

  private List<UsedTarget> behind(TracedMethod method, CallSite call, int depth) {
    if (call.effect().isPresent()) {
      return byEffect(method, call, call.effect().get()).stream().toList();
    }
    if (call.targets().isEmpty()) {
      return byKeyValueClient(method, call)
          .or(() -> byReactiveClient(method, call))
          .or(() -> byDatabaseClient(method, call))
          .stream()
          .toList();
    }
    List<UsedTarget> found = new ArrayList<>();
    for (TracedMethod target : method.targets(call).toList()) {
      // A self-invocation bypasses the proxy that applies annotations.
      found.addAll(
          call.call().isOwnCall() ? inside(target, depth + 1) : throughProxy(target, depth + 1));
    }
    return found;
  }

  private Optional<UsedTarget> byEffect(TracedMethod method, CallSite call, SideEffect effect) {
    String product =
        target(
            method,
            effect.technology().equals("database")
                ? ofRepository(method, call)
                : NAMES.table("products").getOrDefault(effect.technology(), effect.technology()));
    return switch (effect.kind()) {
      case REMOTE_CALL -> remote(new RemoteCall(method, call));
      case DATABASE -> {
        boolean outbox =
            LibraryNames.of("messages.yaml").matches("outboxes", effect.target())
                || NAMES.matches("event-tables", effect.target());
        yield Optional.of(
            use(UsedTarget.Kind.DATABASE, product, outbox ? effect.target() : "", method, call));
      }
      case PUBLISH -> {
        UsedTarget sent = use(UsedTarget.Kind.BROKER, product, "", method, call);
        boolean waits =
            NAMES.has("throwing-brokers", effect.technology())
                || method.body().chainFrom(call.call()).calls(NAMES.all("awaiting"));
        yield Optional.of(
            waits
                ? sent
                : sent.atMost(
                    new FailureHandling.Outcome(
                        EdgeType.UNKNOWN, "through a client that may block or lose the message")));
      }
      case MAIL -> Optional.of(use(UsedTarget.Kind.MAIL, product, "", method, call));
      case PROCESS -> Optional.empty();
    };
  }

  /** The product behind an interface that a framework implements. */
  private static String ofRepository(TracedMethod method, CallSite call) {
    String names =
        Stream.concat(
                call.receiver().filter(unused -> method.receiver(call).isEmpty()).stream(),
                method.receiver(call).stream()
                    .flatMap(own -> method.program().supertypeRefs(own).stream()))
            .map(TypeReference::simple)
            .collect(Collectors.joining(" "));
    return NAMES.table("repositories").entrySet().stream()
        .filter(word -> names.contains(word.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(SQL);
  }

  /** SQL goes to the database of a module; if it has several kinds, to that of its driver. */
  private static String target(TracedMethod method, String product) {
    if (!product.equals(SQL)) {
      return TECHNOLOGY + product;
    }
    List<String> drivers =
        method.dependsOn(NAMES.pattern("other-databases"))
            ? DRIVERS.entrySet().stream()
                .filter(driver -> method.dependsOn(driver.getValue()))
                .map(Map.Entry::getKey)
                .toList()
            : List.of();
    return TECHNOLOGY + (drivers.size() == 1 ? drivers.get(0) : "database");
  }

  private Optional<UsedTarget> remote(RemoteCall call) {
    Optional<TracedMethod> answering = HttpEndpoints.of(units).answering(call);
    String route = answering.flatMap(HttpEndpoints.of(units)::route).orElse("");
    Optional<String> target =
        answering
            .map(method -> Module.id(ModuleTypes.of(units).owner(method.type().folder())))
            .or(call::host);
    Optional<WrittenRequest> request = WrittenRequest.of(call);
    return target.isEmpty() && request.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new UsedTarget(
                UsedTarget.Kind.SERVICE,
                target.orElse(""),
                route,
                request,
                call.act().has(SideEffect::writes),
                byFeign(call),
                call.in().name(),
                call.act().call().at()));
  }

  private FailureHandling.Outcome byFeign(RemoteCall call) {
    if (call.declared().filter(InactiveFeignFallbackDetector::hasFallback).isEmpty()) {
      return FailureHandling.PASSED_ON;
    }
    if (!new CircuitBreakers(units).breaksFeign(call.in().type().folder())) {
      return FailureHandling.UNCLEAR;
    }
    return new FailureHandling(call.in(), UsedTarget.Kind.SERVICE)
        .byFallback(
            call.implementations()
                .filter(method -> !HttpEndpoints.isServing(method.type()))
                .map(TracedMethod::body)
                .toList());
  }

  /**
   * A request that nothing blocks on has no effect in {@code effects.yaml}. A chain that is
   * returned passes its failure on.
   */
  private Optional<UsedTarget> byReactiveClient(TracedMethod method, CallSite call) {
    if (!call.call().calls(NAMES.all("reactive-requests")) || !isWebClient(method, call)) {
      return Optional.empty();
    }
    boolean isReturned =
        NAMES.matches("reactive-types", method.method().result())
            && method.returned().anyMatch(result -> result.has(call.call()));
    return remote(new RemoteCall(method, call))
        .map(used -> isReturned ? used : used.atMost(FailureHandling.LATER));
  }

  private static boolean isWebClient(TracedMethod method, CallSite call) {
    AstNode client = call.call().receiver();
    return call.on().equals("WebClient")
        || (client.calls("build", 0)
            && method
                .typeOf(client.receiver())
                .filter(type -> type.text().endsWith("WebClient.Builder"))
                .isPresent());
  }

  private static Optional<UsedTarget> byDatabaseClient(TracedMethod method, CallSite call) {
    return Optional.ofNullable(NAMES.table("database-clients").get(call.on()))
        .filter(unused -> call.call().is(AstNode.Kind.CALL))
        .map(product -> use(UsedTarget.Kind.DATABASE, target(method, product), "", method, call));
  }

  /** The clients of key-value stores have no effects in {@code effects.yaml}. */
  private static Optional<UsedTarget> byKeyValueClient(TracedMethod method, CallSite call) {
    AstNode code = call.call();
    if (!code.is(AstNode.Kind.CALL) || !NAMES.matches("connections", call.on())) {
      return Optional.empty();
    }
    Set<String> names = call.receiver().map(TypeReference::fullNames).orElse(Set.of());
    return KEYED.entrySet().stream()
        .filter(client -> names.stream().anyMatch(name -> name.startsWith(client.getKey())))
        .filter(client -> !method.body().chainFrom(code).calls(NAMES.pattern("local-methods")))
        .findFirst()
        .map(client -> TECHNOLOGY + client.getValue().toLowerCase(Locale.ROOT))
        .map(product -> use(UsedTarget.Kind.KEY_VALUE, product, "", method, call));
  }

  private static UsedTarget use(
      UsedTarget.Kind kind, String target, String detail, TracedMethod method, CallSite call) {
    return new UsedTarget(
        kind,
        target,
        detail,
        Optional.empty(),
        call.has(SideEffect::writes),
        FailureHandling.PASSED_ON,
        method.name(),
        call.call().at());
  }
}
