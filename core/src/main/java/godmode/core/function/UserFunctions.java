package godmode.core.function;

import godmode.core.dependency.Cover;
import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.SystemFunction;
import godmode.core.design.DeclaredFunction;
import godmode.core.design.Design;
import java.util.List;

/** The functions of a deployment: those that the design record names, or else proposed ones. */
public final class UserFunctions {
  private UserFunctions() {}

  /** The key and value under which the design caches the functions. */
  private record All(List<UserFunction> functions) {}

  /**
   * The functions that have members (entry points) in this deployment, the most important first.
   */
  public static List<UserFunction> of(Design design) {
    return design.derived(All.class, it -> new All(find(it))).functions();
  }

  private static List<UserFunction> find(Design design) {
    List<UserFunction> declared =
        declared(design).stream().filter(it -> !it.members().isEmpty()).toList();
    return declared.isEmpty() ? ProposedFunctions.of(design) : declared;
  }

  /** All that the design record names, also those without members in this deployment. */
  public static List<UserFunction> declared(Design design) {
    if (design.functions().isEmpty()) {
      return List.of();
    }
    List<SystemFunction> entryPoints = DependencyGraph.of(design).functions();
    // Covers are the items that select a function's entry points, such as "GET /orders/*". All are
    // needed, because a narrower function takes its entry points away from a wider one.
    List<List<String>> covers = design.functions().stream().map(DeclaredFunction::covers).toList();
    return design.functions().stream()
        .map(
            declaration ->
                new UserFunction(
                    declaration.name(),
                    declaration.covers(),
                    Cover.ownMembers(declaration.covers(), covers, entryPoints),
                    declaration.promise(),
                    declaration.answers()))
        .toList();
  }
}
