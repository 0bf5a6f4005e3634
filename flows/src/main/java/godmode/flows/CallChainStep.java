package godmode.flows;

import godmode.code.syntax.AstNode;
import godmode.flows.trace.CallSite;

/** A call and the method that makes it: one step on the path to an effect. */
public record CallChainStep(TracedMethod in, CallSite callSite) {
  public AstNode code() {
    return callSite.call();
  }
}
