package godmode.templates.document;

import java.util.List;

/**
 * A design decision, as its decision record prints it.
 *
 * @param slug a stable identifier, which is part of the file name
 * @param title what it is about, such as {@code Consistency of orders}
 * @param status whether it was made or is only proposed
 * @param by who decided and when; empty if that is not recorded
 * @param chosen the chosen option
 * @param because the reason; empty if none was given
 * @param options the options that were considered, including the chosen one
 * @param rules the rules that check it in CI
 * @param sources papers and pages
 * @param at a link to the decision in the design record
 */
public record Decision(
    String slug,
    String title,
    Status status,
    List<String> by,
    String chosen,
    String because,
    List<Option> options,
    List<RuleRow> rules,
    List<String> sources,
    List<EvidenceLink> at) {
  public Decision {
    by = List.copyOf(by);
    options = List.copyOf(options);
    rules = List.copyOf(rules);
    sources = List.copyOf(sources);
    at = List.copyOf(at);
  }

  /** Where a decision comes from. */
  public enum Status {
    /** People made it; the design record has it. */
    ACCEPTED("accepted"),
    /** People accepted a proposal as it was, and gave no reason. */
    DEFAULTED("accepted as proposed"),
    /** It follows from other decisions and is a recommendation. */
    PROPOSED("proposed");

    private final String word;

    Status(String word) {
      this.word = word;
    }

    /** Returns the status as the MADR format for decision records words it. */
    public String word() {
      return word;
    }
  }

  /**
   * An alternative.
   *
   * @param consequence what it means here
   * @param taken whether it is the chosen option
   */
  public record Option(String name, String consequence, boolean taken) {}

  /**
   * A rule that checks the decision.
   *
   * @param on the subjects that it checked
   * @param now its current result, such as "holds" or "violated"
   */
  public record RuleRow(String rule, String on, String now) {}

  /** Whether people made it and said why, which a page of its own needs. */
  boolean isReasoned() {
    return status == Status.ACCEPTED && !because.isBlank();
  }
}
