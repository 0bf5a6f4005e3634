package godmode.core.function;

import godmode.core.dependency.Reach;
import godmode.core.dependency.Step;
import godmode.core.dependency.SystemFunction;
import godmode.core.design.Design;
import godmode.core.vocabulary.EdgeType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Remembers what groups of entries cannot do without. */
final class FunctionNeeds {
  private final Reach reach;
  private final Map<List<SystemFunction>, Map<String, EdgeType>> known = new HashMap<>();

  FunctionNeeds(Design design) {
    this.reach = new Reach(design);
  }

  /** Whether the work waits for a component or is queued. Proxies on its way are left out. */
  Map<String, EdgeType> of(List<SystemFunction> members) {
    return known.computeIfAbsent(
        members,
        unused ->
            reach.from(members).values().stream()
                .filter(it -> it.type() != EdgeType.OPTIONAL && !it.isPassed())
                .collect(Collectors.toMap(Step::component, Step::type)));
  }
}
