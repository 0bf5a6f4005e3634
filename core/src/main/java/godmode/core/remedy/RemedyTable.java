package godmode.core.remedy;

import godmode.core.resource.EditKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The rows of {@code remedies.tsv}. A row for a product comes before the one for all products. */
final class RemedyTable {
  private static final List<Row> ROWS = read();

  /**
   * @param products catalog ids; empty for every product
   * @param edits what the action does to the store
   */
  record Row(String topic, List<String> products, String action, List<EditKind> edits) {}

  private RemedyTable() {}

  /** The first row of a topic for one of the names of a product. */
  static Row row(String topic, List<String> names) {
    return ROWS.stream()
        .filter(row -> row.topic().equals(topic))
        .filter(row -> row.products().isEmpty() || !Collections.disjoint(row.products(), names))
        .findFirst()
        .orElseGet(() -> row("other", names));
  }

  private static List<EditKind> kinds(String cell) {
    return Stream.of(cell.split(" ", -1)).map(word -> EditKind.ofWord(word).orElseThrow()).toList();
  }

  private static List<Row> read() {
    try (InputStream in = RemedyTable.class.getResourceAsStream("remedies.tsv")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split("\t", -1))
          .map(
              cells ->
                  new Row(
                      cells[0],
                      cells[1].equals("*") ? List.of() : List.of(cells[1].split(" ", -1)),
                      cells[2],
                      cells.length > 3 ? kinds(cells[3]) : List.of()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
