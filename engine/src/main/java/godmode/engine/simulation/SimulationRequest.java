package godmode.engine.simulation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of a simulation.
 *
 * @param protocol the protocol's name, such as {@code raft}
 * @param where the servers and their sites
 * @param seed the random seed of the first run
 * @param runs the number of runs
 * @param faults the names of the faults to draw at random
 * @param mutant the name of the safety mechanism to remove
 * @param with parameters by name, as written
 */
public record SimulationRequest(
    String protocol,
    Placement where,
    long seed,
    int runs,
    List<String> faults,
    Optional<String> mutant,
    Map<String, String> with) {

  /** The default number of nodes. */
  public static final int NODES = 5;

  public SimulationRequest {
    faults = List.copyOf(faults);
    with = new LinkedHashMap<>(with);
  }

  /**
   * Servers and where they are.
   *
   * @param nodes their number; empty for the sum over the sites, or five
   * @param names of the servers; empty for n1, n2, …
   * @param sites {@code eu=2,us=1}; empty for one site
   * @param matrix times between sites: a published one or a file
   * @param roundTrip the time between any two sites and back, instead of a matrix
   * @param of the component of a design that these come from: {@code etcd}
   */
  public record Placement(
      Optional<Integer> nodes,
      List<String> names,
      Optional<String> sites,
      Optional<String> matrix,
      Optional<String> roundTrip,
      Optional<String> of) {
    public Placement {
      names = List.copyOf(names);
    }

    /** Places this many nodes at one site. */
    public static Placement here(int nodes) {
      return new Placement(
          Optional.of(nodes),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
  }
}
