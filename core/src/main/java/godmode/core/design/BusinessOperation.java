package godmode.core.design;

import godmode.core.fact.Facts;

/**
 * An operation that the system offers to users or other systems: {@code reserve-stock}.
 *
 * @param dataClass the class of data it touches; empty if the record does not say
 */
public record BusinessOperation(String id, String dataClass, Facts facts) implements RuleSubject {
  @Override
  public String component() {
    return "";
  }
}
