package godmode.core.design;

import godmode.core.fact.Facts;

/**
 * A topic or queue.
 *
 * @param broker the cluster that hosts it
 */
public record MessageChannel(String id, Cluster broker, Facts facts) implements RuleSubject {
  @Override
  public String component() {
    return broker.id();
  }
}
