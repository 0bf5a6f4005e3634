package godmode.templates.text;

import godmode.core.review.Finding;
import godmode.templates.FindingGroup;
import godmode.templates.ReplayCommands;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Prints the worst findings, and the counterexample of the first that has one. */
final class WorstFindingsText {
  private static final int SHOWN = 3;

  private WorstFindingsText() {}

  static void print(List<Finding> findings, WrappingTextBuilder page) {
    worst(findings, page);
    findings.stream()
        .filter(finding -> finding.counterexample().isPresent())
        .findFirst()
        .ifPresent(finding -> story(finding, page));
  }

  private static void story(Finding finding, WrappingTextBuilder page) {
    page.blank().heading("How " + finding.rule() + " on " + finding.subject() + " goes wrong");
    CounterexampleText.print(finding.counterexample().orElseThrow(), "", 2, page);
    page.paragraph(page.ink()::faint, 2, ReplayCommands.search(finding));
  }

  /** The first finding of each rule, until there are enough. */
  private static void worst(List<Finding> findings, WrappingTextBuilder page) {
    Set<String> rules = new HashSet<>();
    List<FindingGroup> groups =
        FindingGroup.of(findings).stream()
            .filter(group -> rules.add(group.first().rule()))
            .toList();
    page.heading("Findings, the worst first");
    for (FindingGroup group : groups.subList(0, Math.min(SHOWN, groups.size()))) {
      Finding first = group.first();
      String rule = first.rule() + "  ";
      int room = page.columns() - 11 - WrappingTextBuilder.width(rule);
      page.labelled(
          FindingText.paint(first.severity(), page),
          "  " + first.severity().word(),
          11,
          rule
              + FindingText.firstPlace(first)
                  .map(at -> WrappingTextBuilder.tail(at.toString(), room))
                  .orElse(""));
      long alike = findings.stream().filter(one -> one.rule().equals(first.rule())).count();
      String others = alike == 1 ? "" : " (and " + (alike - 1) + " more like it)";
      page.paragraph(11, first.what() + others);
    }
    page.paragraph(
        page.ink()::faint,
        2,
        "'godmode distributed --validate' lists all findings with their fixes.");
  }
}
