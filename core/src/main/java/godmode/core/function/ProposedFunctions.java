package godmode.core.function;

import godmode.core.dependency.DependencyGraph;
import godmode.core.design.Design;
import godmode.core.design.FunctionPromise;
import java.util.List;

/** Groups and names the entry points of a deployment, for people to confirm. */
public final class ProposedFunctions {
  /** More do not fit on one screen, or in the columns of one table. */
  public static final int MAX = 5;

  private ProposedFunctions() {}

  /** The most important first. */
  public static List<UserFunction> of(Design design) {
    return DependencyGraph.of(design).functions().stream()
        .limit(MAX)
        .map(
            it ->
                new UserFunction(it.name(), List.of(it.name()), List.of(it), FunctionPromise.NONE))
        .toList();
  }
}
