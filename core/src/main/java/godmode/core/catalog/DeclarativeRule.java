package godmode.core.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A declarative rule that compares the facts of one subject. Its page defines it: the front matter
 * holds the conditions, and the examples are tests. Texts may contain fact names in braces, and
 * {@code {subject}}.
 *
 * @param about the kind of subject: {@code cluster}, {@code service}, {@code workload}, {@code
 *     link}, {@code design}, or a kind of flow
 * @param item id of the checklist item that it fails
 * @param answers whether a passing subject answers that item
 * @param cases the first match applies; the last has no conditions
 * @param page as Markdown, without the front matter
 * @param checked the primary sources that were opened to confirm the consequence
 */
public record DeclarativeRule(
    String name,
    String about,
    String title,
    String item,
    String since,
    boolean answers,
    List<String> formerly,
    List<Case> cases,
    String page,
    List<String> checked,
    SourceCitations provenance) {
  /** The result of a case. */
  public enum Verdict {
    HOLDS,
    NOT_APPLICABLE,
    PROBLEM
  }

  /**
   * One case.
   *
   * @param needs facts without which neither this case nor a later one can be decided
   * @param when all must hold; an unknown one leaves the rule undecided
   * @param assumes a clause that the finding prints as its assumption
   * @param severity words by {@code severity}, {@code in-development} and {@code in-production}
   * @param text the reason, or what is wrong, as a clause
   * @param consequence what happens then, in sentences; empty where nothing is wrong
   * @param remedy the fix; empty where nothing is wrong
   */
  public record Case(
      List<String> needs,
      List<HazardCondition> when,
      Optional<String> assumes,
      Verdict verdict,
      Map<String, String> severity,
      String text,
      String consequence,
      Optional<DeclarativeFix> remedy) {
    public Case {
      needs = List.copyOf(needs);
      when = List.copyOf(when);
      severity = Map.copyOf(severity);
    }

    /** The severity under that key, if the case defines one. */
    public Optional<String> severity(String word) {
      return Optional.ofNullable(severity.get(word));
    }
  }

  public DeclarativeRule {
    formerly = List.copyOf(formerly);
    cases = List.copyOf(cases);
    checked = List.copyOf(checked);
    if (cases.isEmpty() || !cases.get(cases.size() - 1).when().isEmpty()) {
      throw new IllegalArgumentException("the last case of " + name + " must have no conditions");
    }
  }
}
