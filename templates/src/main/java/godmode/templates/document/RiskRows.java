package godmode.templates.document;

import godmode.core.fact.SourceLocation;
import godmode.core.review.AcceptedFinding;
import godmode.core.review.Finding;
import godmode.core.review.Review;
import godmode.core.review.Severity;
import godmode.templates.FindingGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The findings that threaten a system, each with its remedy; remarks are left to the report. */
final class RiskRows {
  /** More findings of one rule are counted. */
  private static final int ALIKE_MAX = 3;

  /** More rules than these are no list of risks that somebody reads. */
  private static final int RULES_MAX = 20;

  private final Review review;
  private final Predicate<Finding> wanted;
  private final String up;

  /**
   * @param wanted which findings are listed
   * @param up the way from the document to the reviewed directory
   */
  RiskRows(Review review, Predicate<Finding> wanted, String up) {
    this.review = review;
    this.wanted = wanted;
    this.up = up;
  }

  /**
   * Findings of one rule.
   *
   * @param what each as a sentence without its period
   */
  public record Risk(String severity, String what, String fix, List<EvidenceLink> at) {}

  /** A finding that people chose to live with. */
  public record Accepted(String what, String because, String owner, List<EvidenceLink> at) {}

  private List<FindingGroup> groups() {
    return FindingGroup.of(
        review.findings().stream()
            .filter(wanted)
            .filter(finding -> finding.severity() != Severity.INFO)
            .toList());
  }

  /** The first of them, worst first. */
  List<Risk> risks() {
    return groups().stream().limit(RULES_MAX).map(this::risk).toList();
  }

  /** How many findings are in none of the rows. */
  long further() {
    return groups().stream().skip(RULES_MAX).mapToLong(group -> group.findings().size()).sum();
  }

  private Risk risk(FindingGroup group) {
    List<Finding> alike = group.findings();
    boolean few = alike.size() <= ALIKE_MAX && shapes(alike) > 1;
    List<SourceLocation> places = new ArrayList<>();
    (few ? alike : alike.subList(0, 1))
        .forEach(finding -> finding.places().stream().limit(1).forEach(places::add));
    String what =
        few
            ? alike.stream().map(Finding::what).distinct().collect(Collectors.joining("; "))
            : alike.get(0).what() + others(alike);
    return new Risk(group.first().severity().word(), what, plain(group.first().fix()), at(places));
  }

  /** How many problems they are, apart from the names of their subjects. */
  private static long shapes(List<Finding> findings) {
    return findings.stream()
        .map(finding -> finding.what().replace(finding.subject(), ""))
        .distinct()
        .count();
  }

  /** Code words need no quotes, which Markdown would print. */
  static String plain(String fix) {
    return fix.replaceAll("`(@?[\\w.]+)`", "$1");
  }

  private static String others(List<Finding> alike) {
    List<String> subjects =
        alike.stream()
            .map(Finding::subject)
            .distinct()
            .filter(subject -> !subject.equals(alike.get(0).subject()))
            .toList();
    return subjects.isEmpty() ? "" : "; the same applies to " + TableCells.some(subjects);
  }

  private List<EvidenceLink> at(List<SourceLocation> places) {
    return EvidenceLink.of(places, up);
  }

  List<Accepted> accepted() {
    return review.accepted().stream()
        .filter(accepted -> wanted.test(accepted.finding()))
        .map(this::accepted)
        .toList();
  }

  private Accepted accepted(AcceptedFinding accepted) {
    String until = accepted.acceptance().until().map(day -> " until " + day).orElse("");
    return new Accepted(
        accepted.finding().what(),
        accepted.acceptance().because(),
        accepted.acceptance().owner() + until,
        at(List.of(accepted.acceptance().at())));
  }
}
