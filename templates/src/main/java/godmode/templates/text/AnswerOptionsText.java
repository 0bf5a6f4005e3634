package godmode.templates.text;

import godmode.core.report.ReportRequest;
import godmode.core.requirement.Requirement;
import godmode.interview.AnswerConsequences;
import godmode.templates.RequirementRow;
import java.util.ArrayList;
import java.util.List;

/** The options of a question that is answered as a whole, and the gaps that an answer opens. */
public final class AnswerOptionsText {
  private static final int INDENT = 4;
  private static final int NAME = 11;
  private static final int GAPS_SHOWN = 2;

  private AnswerOptionsText() {}

  /** Each option on two lines, numbered from 1; the last item leads to the single values. */
  public static List<String> items(List<AnswerConsequences.Option> options, ReportRequest request) {
    List<String> items = new ArrayList<>();
    for (AnswerConsequences.Option option : options) {
      WrappingTextBuilder page = item(items.size() + 1, option.name(), option.label(), request);
      items.add(page.paragraph(INDENT + 2 + NAME, option.terms()).toString().stripTrailing());
    }
    items.add(
        item(items.size() + 1, "other", "set each value yourself", request)
            .toString()
            .stripTrailing());
    return items;
  }

  private static WrappingTextBuilder item(
      int number, String name, String label, ReportRequest request) {
    return WrappingTextBuilder.of(request)
        .item(" ".repeat(INDENT) + number + " " + name, INDENT + 2 + NAME, label);
  }

  /** The option that was chosen. */
  public static String taken(AnswerConsequences.Option option, ReportRequest request) {
    return WrappingTextBuilder.of(request)
        .item("    >", INDENT + 2, option.name() + ": " + option.terms())
        .toString();
  }

  /** The changes that an answer calls for. */
  public static String gaps(List<Requirement> unmet, ReportRequest request) {
    WrappingTextBuilder page = WrappingTextBuilder.of(request);
    unmet.stream()
        .flatMap(it -> it.change().stream())
        .map(RequirementRow::change)
        .distinct()
        .limit(GAPS_SHOWN)
        .forEach(change -> page.paragraph(page.ink()::warn, INDENT, "Not met today. " + change));
    return page.toString();
  }
}
