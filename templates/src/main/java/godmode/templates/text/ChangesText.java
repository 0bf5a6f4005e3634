package godmode.templates.text;

import godmode.core.judgment.report.ReportRequest;
import godmode.core.judgment.review.Finding;
import godmode.templates.failures.ChangeEntry;
import godmode.templates.failures.ChangeReport;
import java.util.List;
import java.util.Optional;

/** Prints what a change does, each entry at the line that was changed. */
final class ChangesText {
  private static final int INDENT = 4;

  /** How many entries of a section that are not findings are printed without --explain. */
  private static final int REMARKS_MAX = 12;

  private ChangesText() {}

  static void print(ChangeReport report, ReportRequest request, WrappingTextBuilder text) {
    Optional<String> title = report.title();
    if (title.isEmpty()) {
      return;
    }
    text.paragraph(text.ink()::strong, 0, title.get());
    report.sections().forEach(it -> printSection(it, request, text));
    report.unread().forEach(line -> text.item("not checked:", INDENT, line));
    report.notes().forEach(note -> text.paragraph(0, note));
    text.blank();
  }

  private static void printSection(
      ChangeReport.Section section, ReportRequest request, WrappingTextBuilder text) {
    List<ChangeEntry> entries = section.entries();
    List<String> lastSteps = List.of();
    int remarkCount = 0;
    for (ChangeEntry entry : entries) {
      if (!request.explained() && !entry.hasFinding() && ++remarkCount > REMARKS_MAX) {
        continue;
      }
      printEntry(entry, text);
      printSteps(entry.row().steps(), lastSteps, text);
      lastSteps = entry.row().steps();
      FindingText.print(entry.findings(), request, text);
    }
    if (remarkCount > REMARKS_MAX) {
      text.paragraph(
          text.ink()::faint, 0, "and " + (remarkCount - REMARKS_MAX) + " more; see --explain");
    }
    if (section.acceptance().isPresent()) {
      text.paragraph(text.ink()::faint, 0, "If this is intended, add this comment to the line:");
      text.painted(text.ink()::faint, " ".repeat(INDENT) + section.acceptance().get());
    }
    section.whyNoneBlocks().ifPresent(why -> text.paragraph(0, why));
  }

  private static void printEntry(ChangeEntry entry, WrappingTextBuilder text) {
    Optional<Finding> finding = entry.row().finding();
    text.diagnostic(
        entry.row().at(),
        finding.map(it -> it.severity().word()).orElse(entry.label()),
        finding
            .map(it -> FindingText.paint(it.severity(), text))
            .orElse(text.paintOf(entry.mood())),
        entry.text() + finding.map(it -> " [" + it.rule() + "]").orElse(""));
    entry.details().forEach(it -> text.item(" ".repeat(INDENT) + "-", INDENT + 2, it));
  }

  private static void printSteps(
      List<String> steps, List<String> lastSteps, WrappingTextBuilder text) {
    if (!steps.isEmpty() && steps.equals(lastSteps)) {
      text.paragraph(INDENT, "The safe way is the same as above.");
      return;
    }
    for (int i = 0; i < steps.size(); i++) {
      String label = steps.size() == 1 ? "fix:" : (i + 1) + ".";
      text.item(" ".repeat(INDENT) + label, INDENT + label.length() + 1, steps.get(i));
    }
  }
}
