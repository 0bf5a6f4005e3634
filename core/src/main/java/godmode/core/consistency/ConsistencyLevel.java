package godmode.core.consistency;

import java.util.List;

/**
 * Tells which consistency levels need contact between replicas, and so cannot be kept on both sides
 * of a partition.
 */
final class ConsistencyLevel {
  static final String LINEARIZABLE = "linearizable";
  private static final String BOUNDED = "bounded-staleness";

  /**
   * The levels that no protocol can give on both sides of a partition: a total order of writes, or
   * bounded staleness. Causal and session guarantees remain possible.
   */
  private static final List<String> NEEDS_CONTACT = List.of(LINEARIZABLE, "sequential", BOUNDED);

  private ConsistencyLevel() {}

  static boolean needsContact(String level) {
    return NEEDS_CONTACT.contains(level);
  }
}
