package godmode.handlers.describe;

import godmode.core.evidence.Handler;
import godmode.core.fact.SourceLocation;
import java.util.List;
import java.util.Set;

/**
 * A handler with the further facts that were found by tracing its code.
 *
 * @param targets for each effect, in the same order, the component that it uses, or else the
 *     product, as in {@code technology:redis}; empty for work in code that was not followed
 * @param unfollowed its calls of code that was not found
 * @param isMiddleware whether it runs around the requests of other handlers
 * @param entryFile the file whose code registers or starts it
 * @param conditional the locations of the effects without which it can succeed
 */
public record DescribedHandler(
    Handler handler,
    List<String> targets,
    List<UnfollowedCall> unfollowed,
    boolean isMiddleware,
    String entryFile,
    Set<SourceLocation> conditional) {
  public DescribedHandler with(Handler newHandler) {
    return new DescribedHandler(
        newHandler, targets, unfollowed, isMiddleware, entryFile, conditional);
  }

  public Handler.TriggerKind kind() {
    return handler.trigger().kind();
  }

  /** The path of its route; empty if it has another trigger. */
  public String path() {
    return kind() == Handler.TriggerKind.ROUTE ? RouteNames.path(handler.trigger().function()) : "";
  }
}
