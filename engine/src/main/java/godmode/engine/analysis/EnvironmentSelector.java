package godmode.engine.analysis;

import godmode.core.design.Design;
import godmode.core.evidence.Component;
import godmode.core.evidence.Environment;
import godmode.core.evidence.ExistenceEvidenceKind;
import godmode.core.evidence.Topology;
import godmode.engine.UserError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the environments that a review judges.
 *
 * @param only the one that the user asked for
 * @param clusterMode whether charts are also judged with their cluster switched on, although no
 *     file deploys them that way
 * @param production those that the configuration declares to be production
 */
public record EnvironmentSelector(
    Optional<Environment> only, boolean clusterMode, List<Environment> production) {

  /**
   * The designs to judge; at least one.
   *
   * @throws UserError if the environment that the user asked for does not exist
   */
  public List<Design> select(List<Design> all, Topology topology) {
    List<Environment> existing = all.stream().map(it -> it.environment().base()).toList();
    List<Design> selected =
        all.stream()
            .flatMap(
                it ->
                    includes(it.environment(), existing)
                        ? Stream.of(it)
                        : only.flatMap(name -> formerPart(it, name, topology)).stream())
            .toList();
    if (selected.isEmpty() && only.isPresent()) {
      throw new UserError(
          "unknown environment '"
              + only.get()
              + "'; use one of: "
              + all.stream().map(it -> it.environment().name()).collect(Collectors.joining(", ")));
    }
    return (selected.isEmpty() ? all : selected)
        .stream().map(it -> marked(it, existing, topology)).toList();
  }

  /** What a name selected before these components got their present environment. */
  private static Optional<Design> formerPart(Design design, Environment name, Topology topology) {
    Optional<Set<String>> kept =
        topology.deployment(design.environment()).map(it -> it.formerContents().get(name));
    Set<String> deployed =
        topology.of(design.environment()).components().stream()
            .filter(it -> it.presence() == ExistenceEvidenceKind.DEPLOYED)
            .map(Component::id)
            .collect(Collectors.toSet());
    return kept.map(ids -> design.without(id -> deployed.contains(id) && !ids.contains(id)));
  }

  private boolean includes(Environment environment, List<Environment> existing) {
    return only.map(name -> selects(name, environment, existing))
        .orElse(clusterMode || !Environment.CLUSTER_MODE.selects(environment));
  }

  /**
   * A name that no environment has selects those that divide it: {@code default} selects all, and
   * {@code production} selects {@code production-eu} and {@code production-us}.
   */
  private static boolean selects(
      Environment name, Environment environment, List<Environment> existing) {
    if (existing.contains(name) || name.selects(environment)) {
      return name.selects(environment);
    }
    return name.equals(Environment.DEFAULT)
        ? !Environment.CLUSTER_MODE.selects(environment)
        : !Environment.CLUSTER_MODE.selects(environment)
            && ("-" + environment.baseName() + "-").contains("-" + name.name() + "-");
  }

  private Design marked(Design design, List<Environment> existing, Topology topology) {
    Environment environment = design.environment();
    boolean isPart =
        !existing.contains(Environment.PRODUCTION)
            && !environment.isForDevelopment()
            && !Environment.STAGING.selects(environment)
            && production.stream().anyMatch(name -> selects(name, environment, existing));
    // One former name may have covered all stages, and only the last of them is production.
    boolean wasDeclared =
        !environment.isBeforeProduction()
            && topology.deployment(environment).stream()
                .anyMatch(it -> production.stream().anyMatch(it::isKnownAs));
    if (production.stream().noneMatch(name -> name.selects(environment))
        && !isPart
        && !wasDeclared) {
      return design;
    }
    return new Design(
        design.id(),
        design.environment().asDeclaredProduction(),
        design.classification(),
        design.clusters(),
        design.services(),
        design.channels(),
        design.guards(),
        design.operations(),
        design.links(),
        design.flows(),
        design.facts(),
        design.installations(),
        design.wiring(),
        design.functions(),
        design.dismissed());
  }
}
