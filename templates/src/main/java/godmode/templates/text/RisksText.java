package godmode.templates.text;

import godmode.core.review.Finding;
import godmode.templates.failures.ReportedRisks;
import godmode.templates.failures.RiskRow;
import java.util.List;

/** The greatest risks at a terminal, each with its place and its fix. */
final class RisksText {
  private static final int INDENT = 3;

  private RisksText() {}

  /** Prints the greatest risks, or all of them with their steps if it is complete. */
  static void print(ReportedRisks risks, boolean complete, WrappingTextBuilder page) {
    List<RiskRow> rows = risks.rows();
    List<RiskRow> shown = risks.shown(complete);
    if (shown.isEmpty()) {
      return;
    }
    page.item(
        page.ink()::strong,
        risks.title(),
        0,
        page.ink()::faint,
        shown.size() < rows.size()
            ? "(" + shown.size() + " of " + rows.size() + "; --explain lists all)"
            : "");
    for (int i = 0; i < shown.size(); i++) {
      row(i + 1, shown.get(i), complete, page);
    }
  }

  /** The greatest risks without their fixes. */
  static void brief(ReportedRisks risks, WrappingTextBuilder page) {
    List<RiskRow> shown = risks.shown(false);
    if (shown.isEmpty()) {
      return;
    }
    page.item(
        page.ink()::strong, risks.title(), 0, page.ink()::faint, "(--failures shows the fixes)");
    for (int i = 0; i < shown.size(); i++) {
      RiskRow row = shown.get(i);
      page.item((i + 1) + ".", INDENT, row.text() + row.at().map(at -> " (" + at + ")").orElse(""));
    }
    page.blank();
  }

  private static void row(int rank, RiskRow row, boolean complete, WrappingTextBuilder page) {
    String label = rank + ".";
    int indent = Math.max(INDENT, label.length() + 1);
    if (row.finding().isPresent()) {
      Finding finding = row.finding().get();
      boolean isSame = finding.what().equals(row.risk().message());
      page.item(
          label,
          indent,
          (isSame ? finding.subject() : row.text()) + ": see the finding " + finding.rule());
      return;
    }
    page.item(label, indent, row.text() + row.at().map(at -> " (" + at + ")").orElse(""));
    String fix = complete ? row.risk().fix().text() : row.briefFix();
    if (!fix.isBlank()) {
      page.paragraph(indent, "Fix: " + fix);
    }
  }
}
