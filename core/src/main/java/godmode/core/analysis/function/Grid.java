package godmode.core.analysis.function;

import godmode.core.analysis.dependency.DependencyGraph;
import godmode.core.assembly.design.Design;
import godmode.core.facts.fact.RuleSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the outage of each component does to each function. The interview, the page and the
 * requirements read these cells, so they cannot contradict each other.
 */
public final class Grid {
  private final List<UserFunction> functions;
  private final List<String> components;
  private final Map<String, GridColumn> columns = new HashMap<>();

  private Grid(Design design) {
    List<FunctionBehavior> behaviors = FunctionBehavior.allOf(design);
    functions = behaviors.stream().map(FunctionBehavior::function).toList();
    behaviors.forEach(it -> columns.put(it.name(), new GridColumn(design, it)));
    components =
        Stream.concat(
                behaviors.stream().flatMap(it -> it.needs().stream()).map(ComponentNeed::component),
                DependencyGraph.of(design).nodes().stream().map(RuleSubject::id))
            .distinct()
            .filter(it -> !isTelemetry(it, design))
            .toList();
  }

  public static Grid of(Design design) {
    return design.derived(Grid.class, Grid::new);
  }

  public List<UserFunction> functions() {
    return functions;
  }

  /** The ids of the rows, the important ones first. */
  public List<String> components() {
    return components;
  }

  /** The cell of the function with this name. The component does not have to be a row. */
  public Cell cell(String function, String component) {
    return Optional.ofNullable(columns.get(function)).orElseThrow().cell(component);
  }

  public List<Cell> column(String function) {
    return components.stream().map(it -> cell(function, it)).toList();
  }

  public List<Cell> row(String component) {
    return functions.stream().map(it -> cell(it.name(), component)).toList();
  }

  private static boolean isTelemetry(String component, Design design) {
    return design.service(component).filter(it -> it.type().observes()).isPresent()
        || design.cluster(component).filter(design::isObservabilityStore).isPresent();
  }
}
