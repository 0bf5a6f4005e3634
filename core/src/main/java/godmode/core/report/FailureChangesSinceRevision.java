package godmode.core.report;

import godmode.core.failure.Change;
import java.util.List;

/**
 * How the failure analysis differs from that of an earlier revision.
 *
 * @param revision as the user named it
 * @param changes the worst first; the evidence of each starts with a changed line
 */
public record FailureChangesSinceRevision(String revision, List<Change> changes) {
  /** The rule that reports a change that loses data or the tolerance of one failure. */
  public static final String RULE = "failure-regression";

  public FailureChangesSinceRevision {
    changes = List.copyOf(changes);
  }
}
