package godmode.cli.grid;

import godmode.core.analysis.function.Cell;
import godmode.core.analysis.function.Grid;
import godmode.core.analysis.role.StoreRole;
import godmode.core.assembly.design.Design;
import godmode.core.facts.fact.RuleSubject;
import godmode.core.judgment.requirement.ReviewedStore;
import godmode.templates.text.StoreOverviewText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the grid shows of a deployment. */
record GridContent(String deployment, List<Column> columns, List<Row> rows) {
  record Column(String function, List<String> covers) {}

  /**
   * @param role the role of a store; empty for other components
   */
  record Row(String component, String role, List<Cell> cells) {}

  /** A service that a person added gets a row before anything is known to need it. */
  static GridContent of(Design design, Predicate<String> isAdded) {
    Grid grid = Grid.of(design);
    Map<String, String> roles = new HashMap<>();
    ReviewedStore.all(List.of(design)).stream()
        .filter(it -> StoreRole.of(design, it.cluster()).isPresent())
        .forEach(it -> roles.put(it.id(), StoreOverviewText.role(it)));
    return new GridContent(
        design.environment().name(),
        grid.functions().stream().map(it -> new Column(it.name(), it.covers())).toList(),
        Stream.concat(
                grid.components().stream(),
                design.services().stream().map(RuleSubject::id).filter(isAdded))
            .distinct()
            .map(it -> new Row(it, roles.getOrDefault(it, ""), grid.row(it)))
            .toList());
  }

  boolean isEmpty() {
    return columns.isEmpty() || rows.isEmpty();
  }

  List<String> functions() {
    return columns.stream().map(Column::function).toList();
  }

  List<String> components() {
    return rows.stream().map(Row::component).toList();
  }

  /** Answers change which components are important, but rows must not move under the cursor. */
  GridContent inOrderOf(GridContent earlier) {
    List<String> order =
        Stream.concat(earlier.components().stream(), components().stream()).toList();
    return new GridContent(
        deployment,
        columns,
        rows.stream().sorted(Comparator.comparing(it -> order.indexOf(it.component()))).toList());
  }

  long openCount() {
    return rows.stream().flatMap(it -> it.cells().stream()).filter(Cell::isOpen).count();
  }
}
