package godmode.flows.calls;

import godmode.code.libraries.LibraryNames;
import godmode.code.program.AnnotationUse;
import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode;
import godmode.core.evidence.Environment;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.Modules;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.ModuleTypes;
import godmode.flows.trace.SideEffect;
import godmode.formats.ParsedRepository;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Sums up what each method uses outside one application. Every method is visited once. */
final class UsedTargets {

  /** The prefix of a target that is known only by its product, as in {@code technology:redis}. */
  static final String TECHNOLOGY = "technology:";

  private static final LibraryNames NAMES = LibraryNames.of("needs.yaml");

  /** The names of the annotations that cache the result of a method, such as {@code Cacheable}. */
  private static final Set<String> CACHING = LibraryNames.of("clients.yaml").all("caching");

  /** Calls that are nested more deeply are not followed. */
  private static final int MAX_DEPTH = 40;

  private final ParsedRepository repository;
  private final Map<JavaType.Method, List<UsedTarget>> usesByMethod = new HashMap<>();

  /**
   * Caches, for each use, the same use with the target that it has in each environment. {@code
   * Environment.DEFAULT} stands for the application's own configuration.
   */
  private final Map<UsedTarget, Map<Environment, UsedTarget>> addressedByUse = new HashMap<>();

  /** The folders of the application's module and of its libraries. */
  private final Set<String> visibleFolders;

  /** Resolves the addresses of requests with the settings of each environment. */
  private final RequestTargets requests;

  /** Finds the code that a framework runs around or behind a call, such as aspects and filters. */
  private final FrameworkCallbacks callbacks;

  /** For the application in a folder. */
  UsedTargets(ParsedRepository repository, String folder) {
    this.repository = repository;
    this.visibleFolders = Set.copyOf(ModuleTypes.of(repository).foldersSeenBy(folder));
    this.requests = new RequestTargets(repository, folder);
    this.callbacks = new FrameworkCallbacks(repository, folder);
  }

  /** What a method uses when a framework calls it, in the default configuration. */
  List<UsedTarget> of(TracedMethod method) {
    return throughProxy(method, /* depth= */ 0).stream()
        .map(used -> addressed(used).getOrDefault(Environment.DEFAULT, used))
        .toList();
  }

  /** Returns the filters and similar hooks that none of the summarized methods leads to. */
  List<TracedMethod> unvisitedHooks() {
    return callbacks.aroundAllWork().stream().filter(it -> !isVisited(it)).toList();
  }

  /** Whether a method has been asked for, or is called by one that has. */
  boolean isVisited(TracedMethod method) {
    return usesByMethod.containsKey(method.method());
  }

  /** The calls of a method to which a deployment gives another address. */
  Map<Environment, List<UsedTarget>> overrides(TracedMethod method) {
    Map<Environment, List<UsedTarget>> overridesByEnvironment = new TreeMap<>();
    for (UsedTarget used : throughProxy(method, /* depth= */ 0)) {
      Map<Environment, UsedTarget> useByEnvironment = addressed(used);
      useByEnvironment.forEach(
          (environment, environmentUse) -> {
            if (!environmentUse.equals(useByEnvironment.get(Environment.DEFAULT))) {
              overridesByEnvironment
                  .computeIfAbsent(environment, unused -> new ArrayList<>())
                  .add(environmentUse);
            }
          });
    }
    return overridesByEnvironment;
  }

  private Map<Environment, UsedTarget> addressed(UsedTarget used) {
    return addressedByUse.computeIfAbsent(used, requests::of);
  }

  /**
   * Returns the uses of a method as a caller sees them through Spring's proxy, which adds
   * fallbacks, advice and caching.
   */
  private List<UsedTarget> throughProxy(TracedMethod method, int depth) {
    List<UsedTarget> proxiedUses = new ArrayList<>();
    List<UsedTarget> uses = usesInBody(method, depth);
    boolean storesData = uses.stream().anyMatch(UsedTarget::storesData);
    for (UsedTarget used : uses) {
      proxiedUses.add(used.atMost(new FailureHandling(method, used.kind()).byProxy(storesData)));
    }
    callbacks.around(method).forEach(advice -> proxiedUses.addAll(usesInBody(advice, depth + 1)));
    method.method().annotation(CACHING).ifPresent(use -> proxiedUses.add(cacheUse(method, use)));
    return proxiedUses;
  }

  /** The annotation shows neither which cache it is, nor what an error handler does. */
  private static UsedTarget cacheUse(TracedMethod method, AnnotationUse use) {
    return new UsedTarget(
        UsedTarget.Kind.KEY_VALUE,
        TECHNOLOGY + "redis",
        /* detail= */ "",
        /* request= */ Optional.empty(),
        /* writes= */ false,
        UseOutcome.PERHAPS_CACHE,
        method.name(),
        use.at());
  }

  private List<UsedTarget> usesInBody(TracedMethod method, int depth) {
    if (depth > MAX_DEPTH) {
      return List.of();
    }
    // Reaching this method again before it is summed up means a cycle.
    List<UsedTarget> knownUses = usesByMethod.putIfAbsent(method.method(), List.of());
    if (knownUses != null) {
      return knownUses;
    }
    Map<List<?>, UsedTarget> usesByTarget = new LinkedHashMap<>();
    for (CallSite call : method.callSites()) {
      Map<UsedTarget.Kind, UnaryOperator<UsedTarget>> handlings =
          new EnumMap<>(UsedTarget.Kind.class);
      List<UsedTarget> uses = usesBehind(method, call, depth);
      boolean isInBranch = !uses.isEmpty() && isInBranch(method.body(), call.call());
      for (UsedTarget used : uses) {
        UnaryOperator<UsedTarget> handling =
            handlings.computeIfAbsent(
                used.kind(), kind -> new FailureHandling(method, kind).at(call));
        usesByTarget.merge(
            List.of(
                used.target(),
                used.detail(),
                used.request(),
                used.writes(),
                // Unknown targets are kept apart by their callers, because they may differ.
                used.isAddressed() ? "" : used.user()),
            handling.apply(isInBranch ? used.inBranch() : used),
            UsedTarget::or);
      }
    }
    List<UsedTarget> summary = List.copyOf(usesByTarget.values());
    usesByMethod.put(method.method(), summary);
    return summary;
  }

  /** A branch whose alternative throws is the only way to succeed. */
  private static boolean isInBranch(AstNode body, AstNode call) {
    AstNode inner = call;
    for (AstNode outer : body.ancestors(call)) {
      // Part 0 is the condition, which always runs. An "if" without "else" has an implicit branch
      // that succeeds.
      if (outer.is(AstNode.Kind.IF, AstNode.Kind.CONDITIONAL)
          && outer.parts().indexOf(inner) > 0
          && outer.branches().stream().filter(it -> !endsWithThrow(it)).count()
                  + (outer.branches().size() == 1 ? 1 : 0)
              > 1) {
        return true;
      }
      inner = outer;
    }
    return false;
  }

  private static boolean endsWithThrow(AstNode branch) {
    return branch.is(AstNode.Kind.BLOCK)
        ? !branch.parts().isEmpty() && endsWithThrow(branch.last())
        : branch.is(AstNode.Kind.THROW);
  }

  private List<UsedTarget> usesBehind(TracedMethod method, CallSite call, int depth) {
    // A call of a known library method, such as a query or a send, has an effect of its own.
    if (call.effect().isPresent()) {
      return byEffect(method, call, call.effect().get()).stream().toList();
    }
    List<TracedMethod> targets = targets(method, call);
    // The repository has no code for the called method, so only the type of the receiver can tell.
    if (targets.isEmpty()) {
      return StoreClients.reachedBy(method, call)
          .map(it -> use(it.kind(), StoreTargets.target(method, it.product()), "", method, call))
          .or(() -> byReactiveClient(method, call))
          .or(() -> byUnknownCode(method, call))
          .stream()
          .toList();
    }
    List<UsedTarget> uses = new ArrayList<>();
    for (TracedMethod target : targets) {
      // A self-invocation bypasses the proxy that applies annotations.
      (call.call().isOwnCall() ? usesInBody(target, depth + 1) : throughProxy(target, depth + 1))
          .forEach(used -> uses.add(used.calledFrom(method, call)));
    }
    return uses;
  }

  /** Of the implementations of a library's interface, an application runs only those it has. */
  private List<TracedMethod> targets(TracedMethod method, CallSite call) {
    List<TracedMethod> implementations =
        Stream.concat(method.targets(call), callbacks.behind(call).stream()).toList();
    return implementations.stream()
        .filter(
            implementation ->
                visibleFolders.contains(implementation.type().folder())
                    // Only the code of another application is ruled out. Any library may be on the
                    // class path.
                    || !Modules.of(repository).isStartable(implementation.type().folder()))
        .toList();
  }

  /**
   * Describes a call of code that was not followed. It may be a repository, or an HTTP interface
   * whose file nothing else has had parsed.
   */
  private Optional<UsedTarget> byUnknownCode(TracedMethod method, CallSite call) {
    if (!UnfollowedCalls.mayLeaveProcess(method, call)) {
      return Optional.empty();
    }
    if (method.receiver(call).filter(it -> StoreTargets.isRepository(method, it)).isPresent()) {
      return Optional.of(
          use(
              UsedTarget.Kind.DATABASE,
              StoreTargets.target(method, StoreTargets.ofRepository(method, call)),
              "",
              method,
              call));
    }
    // declared() is the interface of the call if a framework such as Feign turns it into requests.
    RemoteCall remote = new RemoteCall(method, call);
    return Optional.of(
        remote.declared().isPresent()
            ? remote(remote)
            : use(UsedTarget.Kind.UNFOLLOWED, "", "", method, call));
  }

  private Optional<UsedTarget> byEffect(TracedMethod method, CallSite call, SideEffect effect) {
    // The technology "database" names no product, so the type of the repository has to show it.
    String product =
        StoreTargets.target(
            method,
            effect.technology().equals("database")
                ? StoreTargets.ofRepository(method, call)
                : NAMES.table("products").getOrDefault(effect.technology(), effect.technology()));
    return switch (effect.kind()) {
      case REMOTE_CALL ->
          Optional.of(
              StoreClients.server(method, call)
                  .map(it -> use(UsedTarget.Kind.SERVICE, TECHNOLOGY + it, "", method, call))
                  .orElseGet(() -> remote(new RemoteCall(method, call))));
      case DATABASE -> {
        boolean isOutbox =
            LibraryNames.of("messages.yaml").matches("outboxes", effect.target())
                || NAMES.matches("event-tables", effect.target());
        yield Optional.of(
            use(UsedTarget.Kind.DATABASE, product, isOutbox ? effect.target() : "", method, call));
      }
      case PUBLISH -> {
        UsedTarget sendUse = use(UsedTarget.Kind.BROKER, product, "", method, call);
        // Some clients throw if the broker is down. Others buffer the message, so only a caller
        // that waits for the result, as with get(), notices.
        boolean seesFailure =
            NAMES.has("throwing-brokers", effect.technology())
                || method.body().chainFrom(call.call()).calls(NAMES.all("awaiting"));
        yield Optional.of(seesFailure ? sendUse : sendUse.atMost(UseOutcome.UNCONFIRMED_SEND));
      }
      case MAIL -> Optional.of(use(UsedTarget.Kind.MAIL, product, "", method, call));
      case PROCESS -> Optional.empty();
    };
  }

  private UsedTarget remote(RemoteCall call) {
    Optional<TracedMethod> answeringMethod = HttpEndpoints.of(repository).answering(call);
    String route =
        answeringMethod
            .flatMap(HttpEndpoints.of(repository)::route)
            .or(() -> RpcServers.procedure(call.site()))
            .orElse("");
    Optional<String> target =
        answeringMethod
            .map(method -> Module.id(ModuleTypes.of(repository).owner(method.type().folder())))
            .or(call::host);
    UsedTarget used =
        new UsedTarget(
            UsedTarget.Kind.SERVICE,
            target.orElse(""),
            route,
            WrittenRequest.of(call),
            call.site().has(SideEffect::writes),
            feignOutcome(call),
            call.in().name(),
            call.site().call().at());
    // The annotations of a client interface, such as a fallback, can soften a failure.
    return call.declaredMethod()
        .map(
            it ->
                used.atMost(new FailureHandling(it, used.kind()).byProxy(/* storesData= */ false)))
        .orElse(used);
  }

  private UseOutcome feignOutcome(RemoteCall call) {
    if (call.declared().filter(InactiveFeignFallbackDetector::hasFallback).isEmpty()) {
      return UseOutcome.PASSED_ON;
    }
    // The fallback of a Feign client applies only if a circuit breaker is enabled for it.
    if (!new CircuitBreakers(repository).breaksFeign(call.in().type().folder())) {
      return UseOutcome.UNCLEAR;
    }
    return new FailureHandling(call.in(), UsedTarget.Kind.SERVICE)
        .byFallback(
            call.implementations()
                // A controller may implement the same interface, but it is the server and not the
                // fallback.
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
    UsedTarget used = remote(new RemoteCall(method, call));
    return Optional.of(isReturned ? used : used.atMost(UseOutcome.LATER));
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

  /**
   * Returns a use without an HTTP request, whose failure the method does not handle yet. The detail
   * is the outbox table, or empty.
   */
  private static UsedTarget use(
      UsedTarget.Kind kind, String target, String detail, TracedMethod method, CallSite call) {
    return new UsedTarget(
        kind,
        target,
        detail,
        Optional.empty(),
        call.has(SideEffect::writes),
        UseOutcome.PASSED_ON,
        method.name(),
        call.call().at());
  }
}
