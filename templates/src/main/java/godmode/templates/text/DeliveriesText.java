package godmode.templates.text;

import godmode.templates.ValueFormat;
import godmode.templates.failures.DeliveryRow;
import godmode.templates.failures.ShownSystem;
import java.util.List;

/** Prints whether the messages of each path from producer to consumer can be lost or repeated. */
final class DeliveriesText {
  private static final int INDENT = 4;

  /** A limit that --explain lifts. */
  private static final int ROWS_MAX = 3;

  private DeliveriesText() {}

  /**
   * Prints one row for each path. With {@code --explain} ({@code isExplained}), all paths and their
   * details are shown.
   */
  static void print(ShownSystem system, boolean isExplained, WrappingTextBuilder text) {
    List<DeliveryRow> rows = system.deliveries();
    if (rows.isEmpty()) {
      return;
    }
    int shownCount = isExplained ? rows.size() : Math.min(rows.size(), ROWS_MAX);
    int hiddenCount = rows.size() - shownCount;
    text.separated()
        .item(
            text.ink()::strong,
            system.titled("Messages"),
            0,
            text.ink()::faint,
            hiddenCount == 0
                ? ""
                : "(--explain has " + ValueFormat.count(hiddenCount, "more path") + ")");
    int guaranteeWidth =
        rows.stream()
            .limit(shownCount)
            .mapToInt(it -> it.guarantee().word().length())
            .max()
            .orElse(0);
    for (DeliveryRow row : rows.subList(0, shownCount)) {
      String guarantee = row.guarantee().word();
      text.item(
          "  " + guarantee + " ".repeat(guaranteeWidth - guarantee.length() + 1),
          INDENT,
          row.path() + ": " + row.citedReason());
      if (isExplained) {
        row.details()
            .forEach(
                it -> text.item(text.ink()::faint, "    -", INDENT + 2, text.ink()::faint, it));
      }
    }
    text.blank();
  }
}
