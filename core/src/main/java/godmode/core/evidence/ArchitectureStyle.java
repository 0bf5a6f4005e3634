package godmode.core.evidence;

/**
 * The architectural style of the whole system.
 *
 * @param kind {@code not-distributed}, {@code event-driven}, {@code distributed-monolith}, {@code
 *     geo-distributed}, {@code microservices}, {@code replicated-store}, {@code several-systems} or
 *     {@code unknown}
 * @param because one clause with this system's numbers
 */
public record ArchitectureStyle(String kind, String because) {
  /** Whether the questions of distribution apply at all. */
  public boolean isDistributed() {
    return !kind.equals("not-distributed") && !kind.equals("unknown");
  }
}
