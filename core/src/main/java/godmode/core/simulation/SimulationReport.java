package godmode.core.simulation;

import java.util.List;
import java.util.Optional;

/**
 * The aggregated result of many runs of a protocol.
 *
 * @param protocol {@code raft}
 * @param about what it is, as a phrase
 * @param given its parameters, as {@code name=value}
 * @param properties that were checked in every run
 * @param mutant the removed safety mechanism, as a phrase
 * @param seed of the first run; the others follow it
 * @param requestedRuns the number of runs requested
 * @param runs the number of runs completed
 * @param failedRuns how many of them violated a property
 * @param events of all runs
 * @param first the first violation
 * @param replay the command that replays the run of the timeline
 * @param faults of that run, as lines of a schedule
 * @param timeline of the first failing run, or of the first run if none failed
 */
public record SimulationReport(
    String protocol,
    String about,
    List<String> given,
    List<String> properties,
    Optional<String> mutant,
    long seed,
    int requestedRuns,
    int runs,
    int failedRuns,
    long events,
    Optional<Failure> first,
    List<Distribution> distributions,
    String replay,
    List<String> faults,
    EventTimeline timeline) {
  public SimulationReport {
    given = List.copyOf(given);
    properties = List.copyOf(properties);
    distributions = List.copyOf(distributions);
    faults = List.copyOf(faults);
  }

  /**
   * A failed run.
   *
   * @param violations property and what happened, in order
   * @param faults of its schedule
   * @param needed the faults of the minimized schedule, as schedule lines
   * @param isFewest whether no smaller subset of its faults fails
   * @param command replays the run
   */
  public record Failure(
      long seed,
      List<Violated> violations,
      int faults,
      List<String> needed,
      boolean isFewest,
      String command) {
    public Failure {
      violations = List.copyOf(violations);
      needed = List.copyOf(needed);
    }
  }

  /**
   * A property that did not hold.
   *
   * @param at the simulated time, in nanoseconds
   * @param what what happened
   */
  public record Violated(String property, long at, String what) {}
}
