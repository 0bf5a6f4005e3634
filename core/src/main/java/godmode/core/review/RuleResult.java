package godmode.core.review;

import godmode.core.design.RuleSubject;
import godmode.core.evidence.Environment;

/**
 * One rule applied to one subject: a row behind the checklist.
 *
 * @param answers whether a passing subject answers the checklist item
 * @param environment the environment of the subject's design
 */
public record RuleResult(
    String rule,
    ChecklistItem item,
    boolean answers,
    RuleSubject subject,
    RuleOutcome outcome,
    Environment environment) {}
