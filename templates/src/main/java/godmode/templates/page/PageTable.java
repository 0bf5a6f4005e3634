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

  /** The same without its last column, if that says nothing. */
  PageTable withoutEmptyEnd() {
    // A row also has a cell for the title column, so it is one longer than the heads.
    int lastColumn = heads.size();
    return rows.stream().anyMatch(it -> it.get(lastColumn).isPresent())
        ? this
        : new PageTable(
            title,
            heads.subList(0, lastColumn - 1),
            rows.stream().map(it -> it.subList(0, lastColumn)).toList());
  }

  Stream<Statement> statements() {
    return rows.stream().flatMap(List::stream).flatMap(Optional::stream);
  }

  /** The text of its first line; empty if it is not printed. */
  String header() {
    return rows.isEmpty() ? "" : title + " " + String.join(" ", heads);
  }
}
