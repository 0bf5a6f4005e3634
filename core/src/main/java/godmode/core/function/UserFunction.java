package godmode.core.function;

import godmode.core.dependency.SystemFunction;
import godmode.core.design.DeclaredNeeds;
import godmode.core.design.FunctionPromise;
import java.util.List;

/**
 * Something that users do, such as "place an order": a named group of the routes, listeners and
 * entry points of one deployment.
 *
 * @param covers the items by which the design record refers to its members, such as {@code GET
 *     /orders/*} or the id of a service
 * @param members its entry points; empty if the record names something that this deployment does
 *     not have
 * @param promise what the design record requires of it
 * @param answers what the design record says that it needs
 */
public record UserFunction(
    String name,
    List<String> covers,
    List<SystemFunction> members,
    FunctionPromise promise,
    DeclaredNeeds answers) {
  public UserFunction {
    covers = List.copyOf(covers);
    members = List.copyOf(members);
  }

  /** Where its work begins. */
  public List<SystemFunction.Start> starts() {
    return members.stream().flatMap(it -> it.starts().stream()).toList();
  }

  /**
   * Whether all its routes use a safe HTTP method, so that it accepts no work that could be lost.
   */
  public boolean isReadOnly() {
    return starts().stream().allMatch(it -> it.route().startsWith("GET "));
  }

  /** Whether no caller waits for it: messages or a schedule start all of its work. */
  public boolean isBackgroundWork() {
    return starts().stream().noneMatch(it -> it.by() == SystemFunction.Cause.REQUEST);
  }
}
