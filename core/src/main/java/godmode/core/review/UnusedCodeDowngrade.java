package godmode.core.review;

import godmode.core.design.CodeFlow;
import godmode.core.fact.Attributes;

/** Turns a finding about unused code into a remark that says so. */
final class UnusedCodeDowngrade {
  private UnusedCodeDowngrade() {}

  /** Lowers a violation to a remark if its code is unused or only used by tests. */
  static RuleOutcome tell(RuleOutcome outcome, CodeFlow flow) {
    String onlyUsedBy = flow.fact(Attributes.ONLY_USED_BY).value().orElse("");
    return onlyUsedBy.isEmpty() || !(outcome instanceof RuleOutcome.Violated violation)
        ? outcome
        : violation.restated(Severity.INFO, violation.what() + "; " + describeUse(onlyUsedBy));
  }

  private static String describeUse(String onlyUsedBy) {
    return onlyUsedBy.equals("tests")
        ? "only tests use its class"
        : "nothing here uses its class yet";
  }
}
