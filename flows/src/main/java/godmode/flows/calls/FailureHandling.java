package godmode.flows.calls;

import godmode.code.libraries.LibraryNames;
import godmode.code.program.HttpMappings;
import godmode.code.program.JavaType;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.flows.CallBranches;
import godmode.flows.MessageListeners;
import godmode.flows.ScheduledTasks;
import godmode.flows.SwallowedExceptions;
import godmode.flows.TracedMethod;
import godmode.flows.trace.CallSite;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides what a method does when one of its calls fails: it may pass the failure on, ignore it, or
 * use a fallback.
 *
 * <p>The answer is a {@link UseOutcome}, whose type ranks the harm. The work fails with PASSED_ON,
 * REFUSED (an error response) and UNDONE (nothing is stored). It goes on with IGNORED, REPLACED (by
 * a fallback), IN_OTHER_THREAD and ONLY_IN_HANDLER. The harm is unknown with UNCLEAR, LATER (in a
 * task that the work may need) and EMPTY (an empty result replaces the failure).
 *
 * @param failing the kind of component whose outage makes the call fail
 */
record FailureHandling(TracedMethod method, UsedTarget.Kind failing) {

  /**
   * The names of exceptions, annotations and operators by which libraries signal and handle
   * failures.
   */
  private static final LibraryNames NAMES = LibraryNames.of("needs.yaml");

  private static final Set<String> TASK_SUBMITTING_METHODS =
      LibraryNames.of("tracing.yaml").all("submitting");

  /**
   * Returns a function that limits the harm of each use behind a call by what the code around the
   * call does with a failure.
   */
  UnaryOperator<UsedTarget> at(CallSite call) {
    UseOutcome byOperators = recovered(call);
    UseOutcome byContext = around(call);
    return usedTarget -> {
      UsedTarget result = usedTarget.atMost(byOperators);
      // The callee or an operator has replaced the failure by an empty result, so what this method
      // does with that result decides.
      if (result.outcome() == UseOutcome.EMPTY) {
        result = result.with(new EmptyResults(this, method.body()).of(call.call()));
      }
      return result.atMost(usedTarget.storesData() ? ofWrite(byContext) : byContext);
    };
  }

  /** Work whose data is not stored has not been done. Only a write on the side can be ignored. */
  private static UseOutcome ofWrite(UseOutcome handling) {
    if (handling == UseOutcome.IGNORED) {
      return UseOutcome.UNCLEAR;
    }
    return handling == UseOutcome.UNCLEAR ? UseOutcome.UNDONE : handling;
  }

  private UseOutcome around(CallSite call) {
    // The HANDLER context marks a call that runs only after another failure, as in a catch block.
    if (call.is(CallSite.Context.HANDLER)) {
      return UseOutcome.ONLY_IN_HANDLER;
    }
    if (call.is(CallSite.Context.ASYNC) && !isAnswer(call)) {
      // Nobody waits for a forgotten task, unless it is the very work that a listener or a job
      // exists for.
      return isForgotten(call) && !isOwnWork(call.call())
          ? UseOutcome.IN_OTHER_THREAD
          : UseOutcome.LATER;
    }
    // The least harmful of the two holds, because either one can stop the failure.
    return Stream.of(
            call.is(CallSite.Context.CALLBACK) || isDetached(call)
                ? UseOutcome.LATER
                : UseOutcome.PASSED_ON,
            caught(call))
        .min(Comparator.comparing(UseOutcome::type))
        .orElseThrow();
  }

  /**
   * What the proxy of a framework does with a failure of the method.
   *
   * @param storesData whether the method stores data, which its fallback then leaves undone
   */
  UseOutcome byProxy(boolean storesData) {
    if (method.program().disabledCode().runsAsync(method.type(), method.method())) {
      // The caller cannot wait for an asynchronous method that returns nothing.
      return method.method().result().equals("void")
          ? UseOutcome.IN_OTHER_THREAD
          : UseOutcome.LATER;
    }
    Optional<String> fallback =
        method.method().annotations().stream()
            .filter(use -> NAMES.has("falling-back", use.name()))
            .flatMap(
                use ->
                    NAMES.all("fallback-attributes").stream()
                        .flatMap(key -> use.text(key).stream()))
            .findFirst();
    if (fallback.isEmpty()) {
      // MicroProfile's Fallback can also name a handler class, which is not followed.
      return method.method().has("Fallback") ? UseOutcome.UNCLEAR : UseOutcome.PASSED_ON;
    }
    UseOutcome outcome =
        byFallback(methodsNamed(fallback.get()).stream().map(JavaType.Method::body).toList());
    if (!storesData || outcome == UseOutcome.PASSED_ON) {
      return outcome;
    }
    // A fallback with effects of its own may store the data in another way.
    boolean mayStoreInstead =
        methodsNamed(fallback.get()).stream()
            .map(it -> TracedMethod.of(method.repository(), method.type(), it))
            .anyMatch(it -> !it.tracedEffects().isEmpty());
    return mayStoreInstead ? UseOutcome.UNCLEAR : UseOutcome.UNDONE;
  }

  private List<JavaType.Method> methodsNamed(String name) {
    return method.program().withSupertypes(method.type()).stream()
        .flatMap(type -> type.methods(name).stream())
        .toList();
  }

  /** Whether code always throws, also through a helper, or gives a chain that fails. */
  private boolean fails(AstNode code) {
    if (code.is(Kind.BLOCK) && code.parts().stream().anyMatch(this::callsThrowingHelper)) {
      return true;
    }
    AstNode end = code.is(Kind.BLOCK) && code.exitsBlock() ? code.last() : code;
    AstNode result = end.is(Kind.RETURN) && !end.parts().isEmpty() ? end.last() : end;
    return CallBranches.fails(code)
        || callsThrowingHelper(result)
        || (result.is(Kind.CALL)
            && NAMES.has("failed-results", result.receiver().text() + "." + result.text()));
  }

  private boolean callsThrowingHelper(AstNode code) {
    List<JavaType.Method> called = code.isOwnCall() ? methodsNamed(code.text()) : List.of();
    return !called.isEmpty()
        && called.stream()
            .allMatch(it -> CallBranches.fails(it.body()) && !it.body().has(Kind.RETURN));
  }

  /** What comes of running one of these bodies in place of a failed call. */
  UseOutcome byFallback(List<AstNode> bodies) {
    if (bodies.isEmpty()) {
      return UseOutcome.UNCLEAR;
    }
    if (bodies.stream().allMatch(this::fails)) {
      return UseOutcome.PASSED_ON;
    }
    if (bodies.stream().allMatch(this::givesEmpty)) {
      return UseOutcome.EMPTY;
    }
    return bodies.stream().anyMatch(this::mayTellOfFailure)
        ? UseOutcome.UNCLEAR
        : UseOutcome.REPLACED;
  }

  /** Whether code only ends with an empty result. To the user of a cache, that is a miss. */
  private boolean givesEmpty(AstNode code) {
    return failing != UsedTarget.Kind.KEY_VALUE
        && EmptyResults.isEmpty(code)
        && !code.has(Kind.THROW);
  }

  /** Whether a route returns the future of a task, so that the response waits for it. */
  private boolean isAnswer(CallSite call) {
    return method.method().annotations().stream().anyMatch(HttpMappings::isAwaited)
        && method.returned().anyMatch(it -> it.calls("supplyAsync") && it.has(call.call()));
  }

  /** Whether a reactive chain runs by itself, or is kept for operators that may recover. */
  private boolean isDetached(CallSite call) {
    List<AstNode> ancestors = method.body().ancestors(call.call());
    // The chain is subscribed at once, or is kept in a variable while other code subscribes or adds
    // a fallback.
    return ancestors.stream()
            .anyMatch(outer -> outer.calls("subscribe") && outer.receiver().has(call.call()))
        || (ancestors.stream()
                .anyMatch(
                    outer -> outer.is(Kind.LOCAL) && NAMES.matches("reactive-types", outer.type()))
            && method.any(
                code ->
                    (code.calls("subscribe") || fallback(code).isPresent())
                        && !code.has(call.call())));
  }

  /** Whether a task is started, and nothing keeps its future or waits for other threads. */
  private boolean isForgotten(CallSite call) {
    return !method.any(
            code -> code.calls("join", 0) || code.calls("await") || code.calls("awaitTermination"))
        && method
            .callSites(
                submission ->
                    submission.is(CallSite.Context.ASYNC)
                        && submission.call().calls(TASK_SUBMITTING_METHODS))
            .filter(submission -> submission.call().has(call.call()))
            .noneMatch(submission -> isFutureKept(submission.call()));
  }

  private boolean isFutureKept(AstNode submission) {
    AstNode chain = method.body().chainFrom(submission);
    List<AstNode> ancestors = method.body().ancestors(chain);
    // A future is dropped if its chain is a statement of its own, or the whole body of a lambda.
    return chain.calls(NAMES.all("awaiting")) || !ancestors.get(0).is(Kind.BLOCK, Kind.LAMBDA);
  }

  /**
   * Returns the effect of the innermost operator around the call that recovers, such as {@code
   * onErrorReturn}.
   */
  private UseOutcome recovered(CallSite call) {
    for (AstNode outer : method.body().ancestors(call.call())) {
      // A call inside the fallback itself is not protected by it.
      Optional<AstNode> fallback = fallback(outer).filter(it -> !it.has(call.call()));
      if (fallback.isPresent()) {
        AstNode code = fallback.get();
        return byFallback(List.of(code.is(Kind.LAMBDA) ? code.last() : code));
      }
    }
    return UseOutcome.PASSED_ON;
  }

  /** What a call puts in the place of an outage in its receiver or its first argument. */
  private Optional<AstNode> fallback(AstNode code) {
    if (!code.is(Kind.CALL) || code.arguments().isEmpty()) {
      return Optional.empty();
    }
    // An operator such as transform may apply a recovering operator in its argument.
    if (code.calls(NAMES.all("transforming"))) {
      return code.last().all(Kind.CALL).stream().flatMap(it -> fallback(it).stream()).findFirst();
    }
    AstNode firstArgument = code.arguments().get(0);
    String exception = firstArgument.type().substring(firstArgument.type().lastIndexOf('.') + 1);
    // An operator such as onErrorResume(NotFound.class, …) does not handle an outage.
    boolean isForOtherErrors =
        firstArgument.is(Kind.CLASS) && !isOutage(exception) && isOfSomethingElse(exception);
    // A guard takes the call and its fallback, as in circuitBreaker.run(call, fallback).
    boolean replacesFailure =
        (code.calls(NAMES.all("recovering")) && !isForOtherErrors)
            || (code.arguments().size() == 2
                && method
                    .callSite(code)
                    .filter(site -> NAMES.has("guarding", site.on()))
                    .isPresent());
    return replacesFailure ? Optional.of(code.last()) : Optional.empty();
  }

  private UseOutcome caught(CallSite call) {
    for (AstNode tryBlock : method.body().enclosingTryBlocks(call.call())) {
      for (AstNode handler : tryBlock.parts(Kind.CATCH)) {
        List<String> types =
            // A multi-catch lists its types with "|".
            Stream.of(handler.type().split("\\|", -1))
                .map(type -> type.substring(type.lastIndexOf('.') + 1).strip())
                .toList();
        boolean rethrows = fails(handler.last());
        if (types.stream().anyMatch(this::isOutage)) {
          if (rethrows) {
            // The failure goes on to the next enclosing try block.
            break;
          }
          return byHandler(tryBlock, handler.last());
        }
        if (!rethrows && !types.stream().allMatch(FailureHandling::isOfSomethingElse)) {
          return UseOutcome
              .UNCLEAR; // a method on the way may have wrapped the failure in this exception
        }
      }
    }
    return UseOutcome.PASSED_ON;
  }

  /**
   * Whether an outage of the failing component throws this exception. The table gives the kind of
   * component for each exception, or "any".
   */
  private boolean isOutage(String exception) {
    String affectedKind = NAMES.table("outages").getOrDefault(exception, "");
    return affectedKind.equals("any") || affectedKind.equals(failing.word);
  }

  /**
   * Whether an exception is known to have another cause, given that it is not this outage: it
   * belongs to another kind of component, or to none, as {@code NotFoundException} does.
   */
  private static boolean isOfSomethingElse(String exception) {
    return NAMES.table("outages").containsKey(exception) || NAMES.matches("unrelated", exception);
  }

  private UseOutcome byHandler(AstNode tryBlock, AstNode handler) {
    // The handler returns or throws an HTTP error status.
    if (handler.exitsBlock()
        && handler.last().any(code -> NAMES.has("error-statuses", code.text()))) {
      return UseOutcome.REFUSED;
    }
    // If the try block returns and the handler does not, the end of the method gives the result.
    boolean skipsResult =
        !handler.exitsBlock() && tryBlock.tryBody().stream().anyMatch(AstNode::exitsBlock);
    boolean reportsFailure =
        mayTellOfFailure(handler) || (skipsResult && mayTellOfFailure(method.body().last()));
    // A transaction cannot commit without its database. A listener or a job that swallows every
    // failure leaves its work undone.
    boolean leavesWorkUndone =
        (failing == UsedTarget.Kind.DATABASE && method.inTransaction()) || isOwnWork(tryBlock);
    if (!leavesWorkUndone && handler.exitsBlock() && givesEmpty(handler)) {
      return UseOutcome.EMPTY;
    }
    return reportsFailure || leavesWorkUndone ? UseOutcome.UNCLEAR : UseOutcome.IGNORED;
  }

  /** Whether code is in the last statement of a listener or a job. */
  private boolean isOwnWork(AstNode code) {
    return method.body().last().has(code)
        && (MessageListeners.of(method).isPresent()
            || ScheduledTasks.schedule(method.method()).isPresent());
  }

  /** Whether code throws, or makes something that looks like an error. Logging does not count. */
  boolean mayTellOfFailure(AstNode code) {
    if (SwallowedExceptions.logs(code)) {
      return false;
    }
    boolean reportsFailure =
        switch (code.kind()) {
          case THROW -> true;
          // The list "failing" has words such as "error" and "unavailable".
          case CALL, NAME, FIELD -> NAMES.hasWord("failing", code.text());
          case NEW -> NAMES.hasWord("failing", code.type());
          // An HTTP status of 4xx or 5xx.
          case LITERAL -> code.text().matches("[45]\\d\\d");
          // To the user of a cache, these mean a miss.
          case RETURN ->
              failing != UsedTarget.Kind.KEY_VALUE
                  && code.parts().stream()
                      .anyMatch(
                          value ->
                              value.is(Kind.LITERAL, "null") || value.is(Kind.LITERAL, "false"));
          default -> false;
        };
    return reportsFailure || code.parts().stream().anyMatch(this::mayTellOfFailure);
  }
}
