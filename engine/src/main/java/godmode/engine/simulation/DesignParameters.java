package godmode.engine.simulation;

import godmode.engine.UserError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The simulation parameters that a design provides.
 *
 * @param of the name of the component that they describe, such as {@code etcd}
 * @param names the names of the nodes; empty if the design does not say how many there are
 * @param with the values of protocol parameters by name, as on the command line: {@code
 *     heartbeat=100ms}
 * @param sites the number of nodes at each site, such as {@code a=1,b=2}; empty if unknown
 * @param roundTrip the round-trip time between two sites, such as {@code 2ms}; empty to use
 *     published times
 */
public record DesignParameters(
    String of,
    List<String> names,
    Map<String, String> with,
    Optional<String> sites,
    Optional<String> roundTrip) {
  public DesignParameters {
    names = List.copyOf(names);
    with = new LinkedHashMap<>(with);
  }

  /** How many nodes there are, if the design says. */
  public Optional<Integer> nodes() {
    return Optional.of(names.size()).filter(count -> count > 0);
  }

  /**
   * Returns these parameters.
   *
   * @throws UserError if there are more nodes than the simulator supports
   */
  DesignParameters checked() {
    if (names.size() > SimulationPlanBuilder.NODES_MAX) {
      throw new UserError(
          of
              + " has "
              + names.size()
              + " nodes, but only "
              + SimulationPlanBuilder.NODES_MAX
              + " are possible; use fewer with --nodes");
    }
    return this;
  }
}
