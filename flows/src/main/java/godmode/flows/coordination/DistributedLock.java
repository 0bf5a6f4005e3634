package godmode.flows.coordination;

import godmode.code.libraries.LibraryNames;
import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.vocabulary.LockExpiry;
import godmode.core.vocabulary.SharedPhrases;
import godmode.flows.ConfiguredValues;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import godmode.flows.trace.TypeReference;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A distributed lock at the point where a method acquires it.
 *
 * @param name its name in reports
 * @param expiry when it expires; empty if it is renewed as long as its holder lives
 */
record DistributedLock(TracedMethod in, CallSite taken, String name, Optional<LockExpiry> expiry) {
  static final LibraryNames WORDS = LibraryNames.of("locks.yaml");
  static final String KEY = SharedPhrases.REDIS_KEY_LOCK;
  private static final String INTEGRATION = "org.springframework.integration.";

  /** The locks that a method acquires, in order. */
  static Stream<DistributedLock> in(TracedMethod method) {
    return method.callSites().stream().flatMap(callSite -> of(method, callSite).stream());
  }

  /** The lock that a call acquires. */
  static Optional<DistributedLock> of(TracedMethod method, CallSite callSite) {
    AstNode call = callSite.call();
    if (RedisLockKeys.takes(method, callSite)) {
      return Optional.of(
          new DistributedLock(
              method,
              callSite,
              KEY,
              Optional.of(
                  RedisLockKeys.isEndless(method, callSite)
                      ? LockExpiry.NEVER
                      : LockExpiry.FIXED_TIME)));
    }
    // A method that creates a lock for others does not acquire it.
    if (call.is(Kind.NEW)
        && call.type().equals("RedissonRedLock")
        && !callSite.statement().is(Kind.RETURN)) {
      return Optional.of(
          new DistributedLock(
              method, callSite, call.type(), Optional.of(LockExpiry.SERVER_CLOCKS)));
    }
    if (!call.calls(WORDS.all("taking")) || callSite.receiver().isEmpty()) {
      return Optional.empty();
    }
    TypeReference receiverType = callSite.receiver().get();
    if (method.program().resolve(receiverType).isPresent()) {
      return Optional.empty();
    }
    if (receiverType.simple().endsWith("Lock")
        && method.type().imports(INTEGRATION)
        && method.type().any(code -> code.calls("obtain"))
        && method.dependsOnValue(
            call.receiver(), code -> code.calls("obtain") || code.isOwnCall())) {
      return Optional.of(
          new DistributedLock(
              method, callSite, "a LockRegistry lock", Optional.of(ofRegistry(method))));
    }
    String name =
        receiverType.simple().equals("LockProvider") ? "a ShedLock lock" : receiverType.simple();
    return receiverType.fullNames().stream()
        .flatMap(full -> Stream.ofNullable(WORDS.table("types").get(full)))
        .findFirst()
        .or(() -> Optional.ofNullable(WORDS.table("named").get(receiverType.simple())))
        .map(ends -> new DistributedLock(method, callSite, name, expiry(method, call, ends)));
  }

  private static LockExpiry ofRegistry(TracedMethod method) {
    if (method.type().imports(INTEGRATION + "zookeeper")) {
      return LockExpiry.SESSION_END;
    }
    // A subclass of the lock repository exists to renew the locks.
    return method.program().types().stream()
            .anyMatch(type -> type.supertypes().contains("DefaultLockRepository"))
        ? LockExpiry.UNLESS_RENEWED
        : LockExpiry.FIXED_TIME;
  }

  private static Optional<LockExpiry> expiry(TracedMethod method, AstNode call, String ends) {
    if (!ends.equals("given")) {
      return Optional.of(ends.equals("time") ? LockExpiry.FIXED_TIME : LockExpiry.SESSION_END);
    }
    // lock(10, SECONDS), tryLock(1, 10, SECONDS); a negative time asks for renewal.
    int count = call.arguments().size();
    if (count != (call.text().startsWith("try") ? 3 : 2)) {
      return Optional.empty();
    }
    AstNode time = call.arguments().get(count - 2);
    String written =
        ConfiguredValues.of(method.repository())
            .of(method.type(), time)
            .map(ConfiguredValues.Value::text)
            .orElse(time.text());
    return written.startsWith("-") ? Optional.empty() : Optional.of(LockExpiry.FIXED_TIME);
  }

  boolean expires(LockExpiry when) {
    return expiry.equals(Optional.of(when));
  }

  /** How long it lasts, if that is fixed and known. */
  Optional<ConfiguredValues.Time> time() {
    ConfiguredValues values = ConfiguredValues.of(in.repository());
    AstNode call = taken.call();
    List<AstNode> given = call.arguments();
    int count = given.size();
    if (!expires(LockExpiry.FIXED_TIME) || count < 2 || !taken.targets().isEmpty()) {
      return Optional.empty();
    }
    Optional<AstNode> option = call.first(code -> code.calls("px", 1) || code.calls("ex", 1));
    if (option.isPresent()) {
      return values
          .of(in.type(), option.get().last())
          .flatMap(
              value ->
                  ConfiguredValues.duration(value.text(), option.get().calls("px") ? "ms" : "s"))
          .map(time -> new ConfiguredValues.Time(time, List.of()));
    }
    return call.calls("setIfAbsent", 3)
        ? values.time(in.type(), call.last())
        : values.time(in.type(), given.get(count - 2), call.last());
  }

  /** Whether the call returns whether it got the lock, instead of blocking until it has it. */
  boolean mayBeRefused() {
    AstNode call = taken.call();
    return call.calls("tryLock")
        || call.calls("tryAcquireLock")
        || call.calls("acquire", 2)
        || taken.on().equals("LockProvider");
  }

  /** The last later call that releases it. */
  Optional<CallSite> released() {
    return in.callSites().stream()
        .skip(in.callSites().indexOf(taken) + 1L)
        .filter(callSite -> callSite.call().calls(WORDS.pattern("releasing")))
        .filter(
            callSite -> callSite.call().receiver().text().equals(taken.call().receiver().text()))
        .reduce((first, last) -> last);
  }

  /**
   * Whether it only marks work as done until it expires: nothing releases it. A method that returns
   * a boolean may leave that to its callers.
   */
  boolean isMarker() {
    AstNode call = taken.call();
    boolean atOnce =
        (name.equals(KEY) && expires(LockExpiry.FIXED_TIME))
            || (call.calls("tryLock", 3) && call.part(1).text().startsWith("0"));
    if (!atOnce || mayRelease(in.type())) {
      return false;
    }
    return !in.method().result().equalsIgnoreCase("boolean")
        || (!in.callers().isEmpty()
            && in.callers().stream().noneMatch(caller -> mayRelease(caller.type())));
  }

  private static boolean mayRelease(JavaType type) {
    return type.any(
        code -> WORDS.matches("releasing", code.text()) || RedisLockKeys.mayDelete(code));
  }
}
