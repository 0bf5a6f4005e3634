package godmode.templates.text;

import godmode.core.recovery.StoreRecovery;
import godmode.core.wording.ImpactWords;
import godmode.templates.ValueFormat;
import godmode.templates.failures.ImpactRow;
import godmode.templates.failures.ShownSystem;
import java.util.List;

/** What users lose when a component, a node or a zone fails, and what a deletion leaves. */
final class ImpactText {
  private static final int INDENT = 4;

  /** The number of components shown without {@code --explain}. */
  private static final int COMPONENT_ROWS_MAX = 4;

  /** The paths of a row with --explain; JSON has the others. */
  private static final int PATHS_MAX = 12;

  private ImpactText() {}

  /**
   * Prints the impact of outages; {@code isComplete} is set by {@code --explain} and lifts the
   * limits.
   */
  static void print(ShownSystem system, boolean isComplete, WrappingTextBuilder text) {
    List<ImpactRow> componentOutages = system.components(isComplete);
    List<ImpactRow> nodeAndZoneFaults = system.faults(isComplete);
    if (componentOutages.isEmpty() && nodeAndZoneFaults.isEmpty()) {
      return;
    }
    int shownCount =
        isComplete
            ? componentOutages.size()
            : Math.min(componentOutages.size(), COMPONENT_ROWS_MAX);
    int omittedCount = componentOutages.size() - shownCount;
    text.item(
        text.ink()::strong,
        system.titled("What users lose"),
        0,
        text.ink()::faint,
        omittedCount == 0
            ? ""
            : "(--explain has " + ValueFormat.count(omittedCount, "more case") + ")");
    componentOutages.subList(0, shownCount).forEach(row -> row(row, isComplete, text));
    nodeAndZoneFaults.forEach(row -> row(row, isComplete, text));
    system.analysis().notes().forEach(note -> text.paragraph(text.ink()::faint, 0, note));
    text.blank();
  }

  private static void row(ImpactRow row, boolean isComplete, WrappingTextBuilder text) {
    text.item("  If", INDENT, row.when() + ": " + row.effects());
    if (isComplete) {
      // A path is a chain of dependencies along which the outage reaches users.
      List<String> paths = row.paths();
      paths.stream()
          .limit(PATHS_MAX)
          .forEach(it -> text.item(text.ink()::faint, "    -", INDENT + 2, text.ink()::faint, it));
      if (paths.size() > PATHS_MAX) {
        text.paragraph(
            text.ink()::faint,
            INDENT,
            "and " + (paths.size() - PATHS_MAX) + " more paths; see --format json");
      }
    }
  }

  /** The backups and the protection of each store of record. */
  static void backups(ShownSystem system, WrappingTextBuilder text) {
    List<StoreRecovery> stores = system.analysis().recovery();
    if (stores.isEmpty()) {
      return;
    }
    text.heading(system.titled("Backups"));
    for (StoreRecovery store : stores) {
      text.item(
          "  " + store.component() + ":",
          INDENT,
          ImpactWords.backup(store)
              + store.evidence().stream().findFirst().map(at -> " (" + at + ")").orElse(""));
    }
    text.blank();
  }
}
