package godmode.core.analysis.pair;

import godmode.core.analysis.dependency.DependencyGraph;
import godmode.core.analysis.function.Cell;
import godmode.core.analysis.function.Grid;
import godmode.core.analysis.function.UserFunction;
import godmode.core.analysis.role.StoreRole;
import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.DeclaredNeeds;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Connection;
import godmode.core.assembly.evidence.Handler;
import godmode.core.facts.vocabulary.ComponentType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A store of application data that some code uses.
 *
 * @param isTraced false if the store, or the container that runs the code, is a guess
 */
record StoreUse(Cluster store, Handler.Effect effect, boolean isTraced) {

  /** The first read or write of each store in a handler, in the order of the code. */
  static List<StoreUse> in(Design design, Handler handler, Handler.EffectKind kind) {
    Map<String, StoreUse> uses = new LinkedHashMap<>();
    for (Handler.Effect effect : handler.effects()) {
      if (effect.kind() == kind && !effect.target().isEmpty()) {
        List<String> targets = DependencyGraph.of(design).targets(handler.owner(), effect.target());
        // One call uses one store, so several that fit must not form a pair with each other.
        stores(
                design,
                targets.stream()
                    .filter(it -> targets.size() == 1 || !isDenied(design, handler.owner(), it)))
            .stream()
            .limit(1)
            .forEach(
                it ->
                    uses.putIfAbsent(
                        it.id(),
                        new StoreUse(
                            it, effect, targets.size() == 1 && !handler.hasPresumedOwner())));
      }
    }
    return List.copyOf(uses.values());
  }

  /** The stores of application data to which a service is connected. */
  static List<Cluster> connectedTo(Design design, String service) {
    return stores(
        design,
        DependencyGraph.of(design).usesBy(service).stream()
            .map(Connection::target)
            .filter(it -> !isDenied(design, service, it)));
  }

  /**
   * Whether a person says that no function of a service needs a store, which ends guesses of it.
   */
  private static boolean isDenied(Design design, String service, String store) {
    return isDenied(
        design,
        Grid.of(design).functions().stream()
            .filter(it -> it.starts().stream().anyMatch(start -> start.handler().equals(service)))
            .toList(),
        store);
  }

  static boolean isDenied(Design design, List<UserFunction> functions, String store) {
    return !functions.isEmpty()
        && functions.stream()
            .map(it -> Grid.of(design).cell(it.name(), store))
            .allMatch(
                it ->
                    it.author() == Cell.Author.PERSON && it.says(DeclaredNeeds.Outcome.UNAFFECTED));
  }

  static List<Cluster> databasesOf(Design design, String service) {
    return connectedTo(design, service).stream()
        .filter(it -> it.type() == ComponentType.DATABASE)
        .toList();
  }

  static List<Cluster> stores(Design design, Stream<String> ids) {
    return ids.distinct()
        .flatMap(it -> design.cluster(it).stream())
        .filter(
            it ->
                it.type() != ComponentType.COORDINATION
                    && StoreRole.of(design, it)
                        .filter(role -> role != StoreRole.COORDINATION)
                        .isPresent())
        .toList();
  }

  String id() {
    return store.id();
  }

  /** What is written to a product such as Redis can also be a lock, a counter or a session. */
  boolean keepsFacts() {
    return store.type() != ComponentType.BROKER
        && (store.type() != ComponentType.CACHE
            || StoreRole.corrected(store).equals(Optional.of(StoreRole.RECORD)));
  }
}
