package godmode.templates.document;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A table of a document. Columns without any text are left out when it is printed. */
public final class Table {
  /** Wider tables cannot be read on a page. */
  private static final int COLUMNS_MAX = 5;

  /** The column headings. */
  private final List<String> heads;

  private final List<List<Cell>> rows = new ArrayList<>();

  private Table(List<String> heads) {
    this.heads = heads;
  }

  /**
   * A cell.
   *
   * @param href what its text leads to; empty for nothing
   * @param isCode whether the text is set as inline code
   */
  public record Cell(String text, String href, boolean isCode) {
    static Cell code(String text) {
      return new Cell(text, /* href= */ "", /* isCode= */ true);
    }

    static Cell of(String text) {
      return new Cell(text, /* href= */ "", /* isCode= */ false);
    }

    /** A text that leads to the first place it comes from. */
    static Cell linked(String text, List<EvidenceLink> sources) {
      return new Cell(
          text,
          sources.stream().findFirst().map(EvidenceLink::href).orElse(""),
          /* isCode= */ false);
    }
  }

  static Table of(String... heads) {
    if (heads.length > COLUMNS_MAX) {
      throw new IllegalArgumentException("too many columns: " + Arrays.toString(heads));
    }
    return new Table(List.of(heads));
  }

  /** Adds a row with a linked name. */
  Table row(Cell name, String... texts) {
    List<Cell> row = new ArrayList<>(List.of(name));
    Arrays.stream(texts).map(Cell::of).forEach(row::add);
    return row(row);
  }

  Table row(List<Cell> row) {
    if (row.size() != heads.size()) {
      throw new IllegalArgumentException(row.size() + " cells under " + heads);
    }
    rows.add(List.copyOf(row));
    return this;
  }

  private List<Integer> nonEmptyColumns() {
    return IntStream.range(0, heads.size())
        .filter(i -> rows.stream().anyMatch(row -> !row.get(i).text().isBlank()))
        .boxed()
        .toList();
  }

  /** The heads of the columns that have text. */
  public List<String> getHeads() {
    return nonEmptyColumns().stream().map(heads::get).toList();
  }

  /** The rows, without empty columns; a cell without text has a dash. */
  public List<List<Cell>> getRows() {
    List<Integer> columns = nonEmptyColumns();
    return rows.stream()
        .map(
            row ->
                columns.stream()
                    .map(row::get)
                    .map(cell -> cell.text().isBlank() ? Cell.of("–") : cell)
                    .toList())
        .toList();
  }
}
