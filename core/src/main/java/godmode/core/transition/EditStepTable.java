package godmode.core.transition;

import godmode.core.resource.EditKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rows of {@code edit-steps.tsv}, which lists the steps that a kind of edit needs on a running
 * store. Its columns are the components of {@link Row}.
 */
final class EditStepTable {
  private static final Map<EditKind, List<Row>> ROWS = read();

  /** What must be true of a store for a step to apply. */
  enum Condition {
    ALWAYS,
    REPLICATED,
    UNREPLICATED,
    /** A replica that is not in sync can become the leader. */
    UNCLEAN_ELECTIONS,
    /** The platform is known to make the edit without replacing or refusing anything. */
    IN_PLACE,
    /** What the platform does is unknown. */
    UNJUDGED
  }

  /**
   * One step of an edit.
   *
   * @param stores the names of the stores that need the step: a product, {@code managed}, {@code
   *     managed-} with a product, or {@code *} for any
   * @param step the instruction to the user, which may contain placeholders such as <code>{product}
   *     </code>
   */
  private record Row(EditKind kind, List<String> stores, Condition condition, String step) {}

  private EditStepTable() {}

  /**
   * Returns the steps for the first of a store's names that has rows.
   *
   * @param names the names under which the table may list the store, from the most specific to
   *     {@code *}
   * @param conditions the conditions that are true of the store
   */
  static List<String> steps(EditKind kind, List<String> names, Set<Condition> conditions) {
    List<Row> rows = ROWS.getOrDefault(kind, List.of());
    return names.stream()
        .map(name -> rows.stream().filter(row -> row.stores().contains(name)).toList())
        .filter(rowsForName -> !rowsForName.isEmpty())
        .findFirst()
        .orElse(List.of())
        .stream()
        .filter(row -> conditions.contains(row.condition()))
        .map(Row::step)
        .toList();
  }

  private static Map<EditKind, List<Row>> read() {
    try (InputStream stream = EditStepTable.class.getResourceAsStream("edit-steps.tsv")) {
      return new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> row(line.split("\t", -1)))
          .collect(Collectors.groupingBy(Row::kind));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Row row(String[] cells) {
    return new Row(
        EditKind.ofWord(cells[0]).orElseThrow(),
        List.of(cells[1].split(" ", -1)),
        Condition.valueOf(cells[2].toUpperCase(Locale.ROOT).replace('-', '_')),
        cells[3]);
  }
}
