package godmode.rules.hazards;

import godmode.core.catalog.HazardCondition;
import godmode.core.catalog.Technology;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The page of a rule that is data. */
final class HazardPage {
  private HazardPage() {}

  static String of(List<HazardRule.Of> hazards) {
    StringBuilder page = new StringBuilder("# " + hazards.get(0).hazard().name() + "\n");
    section(page, "What it checks");
    for (HazardRule.Of rule : hazards) {
      page.append("- ")
          .append(rule.technology().name())
          .append(": ")
          .append(
              rule.hazard().when().stream()
                  .map(HazardPage::condition)
                  .collect(Collectors.joining(", ")))
          .append("\n");
    }
    section(page, "Why it matters");
    lines(
        page,
        hazards.stream().map(rule -> RemedyText.general(rule.hazard().consequence())).toList());
    section(page, "How to fix it");
    lines(page, hazards.stream().map(rule -> RemedyText.of(rule.hazard().remedy())).toList());
    section(page, "When to accept it");
    lines(page, hazards.stream().map(rule -> rule.hazard().acceptWhen()).toList());
    section(page, "Examples");
    for (HazardRule.Of rule : hazards) {
      example(page, rule.technology(), "reported", rule.hazard().bad());
      example(page, rule.technology(), "not reported", rule.hazard().good());
    }
    return page.toString().stripTrailing() + "\n";
  }

  private static void section(StringBuilder page, String title) {
    page.append("\n## ").append(title).append("\n\n");
  }

  private static void lines(StringBuilder page, List<String> texts) {
    page.append(texts.stream().distinct().collect(Collectors.joining("\n\n"))).append("\n");
  }

  private static String condition(HazardCondition condition) {
    String operands = operands(condition, " or ");
    String subject = condition.isFact() ? condition.subject() : "`" + condition.subject() + "`";
    return switch (condition.operator()) {
      case WRITTEN -> subject + (condition.operand().equals("true") ? " is set" : " is not set");
      case IS, ONE_OF -> subject + " is " + operands;
      case IS_NOT -> subject + " is not " + operands;
      case INCLUDES -> subject + " includes " + operands(condition, " and ");
      case EXCLUDES ->
          subject
              + (condition.operands().equals(List.of("*")) ? " is not set" : " lacks " + operands);
      case BEGINS_WITH -> subject + " begins with " + operands;
      case ON_AT_MOST -> subject + " is on for at most " + operands + " of the members";
      case SHARED -> subject + " is the same as that of another component";
      default ->
          subject
              + " is "
              + condition.operator().name().toLowerCase(Locale.ROOT).replace('_', ' ')
              + " "
              + operands;
    };
  }

  private static String operands(HazardCondition condition, String conjunction) {
    return condition.operands().stream()
        .map(operand -> operand.isEmpty() ? "empty" : "`" + operand + "`")
        .collect(Collectors.joining(conjunction));
  }

  private static void example(
      StringBuilder page, Technology technology, String title, Map<String, String> values) {
    page.append("### ").append(technology.name()).append(": ").append(title).append("\n\n```\n");
    values.forEach((key, value) -> page.append(key).append(" = ").append(value).append("\n"));
    page.append("```\n\n");
  }
}
