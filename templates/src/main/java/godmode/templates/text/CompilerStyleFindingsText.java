package godmode.templates.text;

import godmode.core.assembly.evidence.Environment;
import godmode.core.facts.fact.Confidence;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.judgment.report.SourceLines;
import godmode.core.judgment.review.Finding;
import godmode.templates.FindingGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Prints findings as a compiler does: location, severity and problem, followed by the source line
 * and the fix.
 */
final class CompilerStyleFindingsText {
  private static final int INDENT = 4;

  /** The number of further subjects of a group that are named. */
  private static final int NAMED_MAX = 3;

  private final SourceLines sources;
  private final WrappingTextBuilder output;

  private CompilerStyleFindingsText(SourceLines sources, WrappingTextBuilder output) {
    this.sources = sources;
    this.output = output;
  }

  /** All findings; those of one rule stand together, the worst of them first. */
  static void print(List<Finding> findings, SourceLines sources, WrappingTextBuilder output) {
    CompilerStyleFindingsText printer = new CompilerStyleFindingsText(sources, output);
    Grouping.by(findings.stream(), it -> List.of(it.rule(), baseEnvironments(it)))
        .forEach(printer::printGroup);
  }

  /** An environment that holds several deployments, such as "default/compose", counts as one. */
  private static List<Environment> baseEnvironments(Finding finding) {
    return finding.environments().stream().map(Environment::base).distinct().toList();
  }

  private void printGroup(List<Finding> similarFindings) {
    Finding first = similarFindings.get(0);
    Optional<SourceLocation> location = FindingText.firstPlace(first);
    printHeadline(first, location);
    String fix = ("Fix: " + first.remedy().action() + " " + first.remedy().safety()).strip();
    // The excerpt prints the fix beside the source line; without an excerpt, the fix stands alone.
    if (location.isEmpty()
        || !SourceExcerptText.line(location.get(), sources, INDENT, paint(first), fix, output)) {
      output.paragraph(INDENT, fix);
    }
    if (similarFindings.size() > 1) {
      output.paragraph(output.ink()::faint, INDENT, "Also: " + describeOthers(similarFindings));
    }
  }

  private void printHeadline(Finding finding, Optional<SourceLocation> location) {

    String confidenceSuffix =
        finding.confidence() == Confidence.CERTAIN ? "" : ", " + finding.confidence().word();
    // Files that name no environment belong to the default one, which is not worth naming.
    String environmentSuffix =
        finding.isOnlyInDefault() ? "" : " in " + FindingText.words(finding.environments());
    output.diagnostic(
        location,
        finding.severity().word(),
        paint(finding),
        finding.what() + " [" + finding.rule() + confidenceSuffix + "]" + environmentSuffix);
  }

  private WrappingTextBuilder.Paint paint(Finding finding) {
    return FindingText.paint(finding.severity(), output);
  }

  /** The findings after the first, once for each component. */
  private static String describeOthers(List<Finding> similarFindings) {
    List<FindingGroup> components = FindingGroup.byComponent(similarFindings);
    List<String> descriptions = new ArrayList<>();
    int coveredCount = components.get(0).findings().size();
    if (coveredCount > 1) {
      descriptions.add((coveredCount - 1) + " more in " + similarFindings.get(0).component());
    }
    List<FindingGroup> otherComponents = components.subList(1, components.size());
    // One extra component is named, because "and 1 more" would save no space.
    for (FindingGroup group :
        otherComponents.subList(
            0, otherComponents.size() > NAMED_MAX + 1 ? NAMED_MAX : otherComponents.size())) {
      Finding first = group.first();
      String subject =
          group.isSingle() ? first.subject() : group.findings().size() + " in " + first.component();
      descriptions.add(
          subject + FindingText.firstPlace(first).map(at -> " (" + at + ")").orElse(""));
      coveredCount += group.findings().size();
    }
    return String.join(", ", descriptions)
        + (coveredCount == similarFindings.size()
            ? ""
            : " and " + (similarFindings.size() - coveredCount) + " more");
  }
}
