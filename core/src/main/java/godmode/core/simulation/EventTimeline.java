package godmode.core.simulation;

import java.util.List;

/**
 * The events between nodes, in chronological order.
 *
 * @param nodes names, servers first
 * @param isWhole whether no event was omitted
 */
public record EventTimeline(List<String> nodes, List<Event> events, boolean isWhole) {
  public EventTimeline {
    nodes = List.copyOf(nodes);
    events = List.copyOf(events);
  }

  /** The kind of an event. */
  public enum Kind {
    MESSAGE,
    /** A message that never arrived. */
    LOST,
    /** A node changed its role. */
    CHANGE,
    FAULT,
    VIOLATION
  }

  /**
   * One event.
   *
   * @param at in nanoseconds
   * @param node where, as an index
   * @param to the receiver of a message; else the node
   * @param arrives when the message arrives; else the same time
   */
  public record Event(Kind kind, long at, int node, int to, long arrives, String text) {}
}
