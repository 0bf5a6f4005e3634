package godmode.core.design;

import godmode.core.fact.Facts;

/**
 * A topic or queue.
 *
 * @param broker the cluster it lives on
 */
public record MessageChannel(String id, Cluster broker, Facts facts) implements RuleSubject {
  @Override
  public String component() {
    return broker.id();
  }
}
