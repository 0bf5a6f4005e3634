package godmode.engine;

import godmode.core.design.Design;
import godmode.core.evidence.Environment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Selects the environments that a review judges.
 *
 * @param only the one that the user asked for
 * @param clusterMode whether charts are also judged with their cluster switched on, although no
 *     file deploys them that way
 * @param production those that the configuration declares to be production
 */
record EnvironmentSelector(
    Optional<Environment> only, boolean clusterMode, List<Environment> production) {

  /**
   * The designs to judge; at least one.
   *
   * @throws UserError if the environment that the user asked for does not exist
   */
  List<Design> select(List<Design> all) {
    List<Design> selected = all.stream().filter(it -> includes(it.environment())).toList();
    if (selected.isEmpty() && only.isPresent()) {
      throw new UserError(
          "unknown environment '"
              + only.get()
              + "'; use one of: "
              + all.stream().map(it -> it.environment().name()).collect(Collectors.joining(", ")));
    }
    return (selected.isEmpty() ? all : selected).stream().map(this::marked).toList();
  }

  private boolean includes(Environment environment) {
    return only.map(environment::equals)
        .orElse(clusterMode || !environment.equals(Environment.CLUSTER_MODE));
  }

  private Design marked(Design design) {
    if (!production.contains(design.environment())) {
      return design;
    }
    return new Design(
        design.id(),
        new Environment(design.environment().name(), true),
        design.classification(),
        design.clusters(),
        design.services(),
        design.channels(),
        design.guards(),
        design.operations(),
        design.links(),
        design.flows(),
        design.facts());
  }
}
