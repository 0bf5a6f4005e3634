package godmode.handlers.describe;

import godmode.core.evidence.Handler;
import godmode.core.evidence.HandlerOptions;
import godmode.core.fact.SourceLocation;
import godmode.handlers.trace.Step;
import godmode.handlers.trace.Trace;

/**
 * A call whose code was not found.
 *
 * @param procedure its name, if it may be that of another service's procedure; else empty
 * @param isOnCollaborator whether it probably leads to a store or a service
 * @param function the application's function that holds the call
 */
public record UnfollowedCall(
    String procedure,
    boolean isOnCollaborator,
    Handler.OnError onError,
    String function,
    SourceLocation at) {

  static UnfollowedCall of(Step step, Trace trace, Failures failures) {
    // An opaque call is one on a collaborator, such as a repository. The other kind of step only
    // marks that the handler waits for unknown code.
    if (!(step instanceof Step.Opaque call)) {
      return new UnfollowedCall(
          /* procedure= */ "",
          /* isOnCollaborator= */ false,
          Handler.OnError.UNKNOWN,
          /* function= */ "",
          ((Step.Unfollowed) step).at());
    }
    // With generated clients, as in gRPC, a method whose code is missing may be a remote procedure.
    return trace.callsProcedures() && !call.name().isEmpty()
        ? new UnfollowedCall(
            call.name(),
            /* isOnCollaborator= */ true,
            failures.onError(call),
            call.function(),
            call.at())
        : new UnfollowedCall(
            /* procedure= */ "",
            /* isOnCollaborator= */ true,
            Handler.OnError.UNKNOWN,
            call.function(),
            call.at());
  }

  public boolean mayBeRemote() {
    return !procedure.isEmpty();
  }

  /** The request that it is, if another service has its procedure. */
  public Handler.Effect asEffect() {
    return new Handler.Effect(
        Handler.EffectKind.CALL,
        /* target= */ "",
        /* route= */ "",
        /* awaited= */ true,
        onError,
        /* library= */ "",
        HandlerOptions.NONE,
        function,
        at);
  }
}
