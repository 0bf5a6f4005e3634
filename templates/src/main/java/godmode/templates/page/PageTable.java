package godmode.templates.page;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A table of the page.
 *
 * @param title the head of the first column
 * @param heads those of the other columns
 * @param rows a cell is empty if there is nothing to say
 */
public record PageTable(String title, List<String> heads, List<List<Optional<Statement>>> rows) {
  public PageTable {
    heads = List.copyOf(heads);
    rows = List.copyOf(rows);
  }

  /** Whether a cell has these words, so that the legend has to explain them. */
  public boolean has(String words) {
    return rows.stream()
        .flatMap(row -> row.stream().skip(1))
        .anyMatch(cell -> cell.map(Statement::markdown).orElse("–").contains(words));
  }

  Stream<Statement> statements() {
    return rows.stream().flatMap(List::stream).flatMap(Optional::stream);
  }
}
