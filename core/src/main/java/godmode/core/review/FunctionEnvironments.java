package godmode.core.review;

import godmode.core.dependency.DependencyGraph;
import godmode.core.design.DeclaredFunction;
import godmode.core.design.Design;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Topology;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The deployments in which functions have to keep their promises: the one that the design record is
 * about, and those that the configuration calls production.
 */
public final class FunctionEnvironments {
  private final List<Design> all;
  private final Topology topology;
  private @Nullable List<Design> designs;

  public FunctionEnvironments(List<Design> all, Topology topology) {
    this.all = List.copyOf(all);
    this.topology = topology;
  }

  /** The main one first. */
  public List<Design> designs() {
    if (designs == null) {
      designs =
          Stream.concat(
                  Stream.of(main()),
                  all.stream().filter(it -> it.environment().declaredProduction()))
              .filter(distinctEnvironments())
              .toList();
    }
    return designs;
  }

  private static Predicate<Design> distinctEnvironments() {
    Set<Environment> seen = new HashSet<>();
    return it -> seen.add(it.environment());
  }

  /** Where nothing tells which is real, the first that has a function of the record stands in. */
  private Design main() {
    return MainDeployment.of(all, topology)
        .flatMap(
            main ->
                all.stream().filter(it -> it.environment().equals(main.environment())).findFirst())
        .or(
            () ->
                all.stream()
                    .sorted(Comparator.comparing(it -> it.environment().isForDevelopment()))
                    .filter(it -> it.functions().stream().anyMatch(function -> has(it, function)))
                    .findFirst())
        .orElse(all.get(0));
  }

  /** Whether its promise applies in a design. One that exists nowhere is missed in the main one. */
  public boolean covers(Design design, DeclaredFunction function) {
    List<Design> having = designs().stream().filter(it -> has(it, function)).toList();
    return (having.isEmpty() ? designs().subList(0, 1) : having)
        .stream().anyMatch(it -> it.environment().equals(design.environment()));
  }

  private static boolean has(Design design, DeclaredFunction function) {
    return DependencyGraph.of(design).functions().stream()
        .anyMatch(it -> it.isCoveredBy(function.covers()));
  }
}
