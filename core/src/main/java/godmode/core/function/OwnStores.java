package godmode.core.function;

import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Step;
import godmode.core.dependency.StoreProxies;
import godmode.core.design.Cluster;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.role.StoreRole;
import java.util.List;

/**
 * Decides whether a function needs the store that its service owns. It can be unknown which routes
 * of a service use its database, or its only store, but some must. So a function that covers all
 * the work of that service needs the store, and the proxy in front of it.
 *
 * <p>A step is the arrival of the function's work at one component. It is uncertain if the work is
 * not known to go there.
 */
final class OwnStores {
  private final Design design;
  private final StoreProxies proxies;

  OwnStores(Design design) {
    this.design = design;
    this.proxies = new StoreProxies(design);
  }

  /** Whether an uncertain step leads from all the work of a service to such a store or proxy. */
  boolean isReachedBy(Step step) {
    Step caller = step.previous();
    if (step.certain() || caller == null) {
      return false;
    }
    // If the caller is a proxy for exactly this store, the step to the proxy decides.
    if (proxies.storesOf(caller.component()).equals(List.of(step.component()))) {
      return isReachedBy(caller);
    }
    // The caller must be the function's first handler, with all its routes, which an empty route
    // stands for.
    if (!caller.certain() || !caller.route().isEmpty() || !caller.isStart()) {
      return false;
    }
    List<String> proxiedStores = proxies.storesOf(step.component());
    // If the step leads to a proxy for one store, that store is judged in its place.
    return design
        .cluster(proxiedStores.size() == 1 ? proxiedStores.get(0) : step.component())
        .filter(
            store ->
                store.type() == ComponentType.DATABASE || isOnlyStore(store, caller.component()))
        .isPresent();
  }

  /**
   * Whether the store holds records and is the only store of the service. A cache does not count as
   * such a store, and a broker beside it may serve only a listener.
   */
  private boolean isOnlyStore(Cluster store, String service) {
    // The role that the design record gives the store decides; RECORD means that its data cannot be
    // rebuilt. Without one, only a search engine counts, unless it holds logs or traces.
    boolean holdsRecords =
        StoreRole.corrected(store)
            .map(StoreRole.RECORD::equals)
            .orElse(store.type() == ComponentType.SEARCH && !design.isObservabilityStore(store));
    return holdsRecords
        && DependencyGraph.of(design).usesBy(service).stream()
            .flatMap(it -> design.cluster(it.target()).stream())
            .allMatch(it -> it.id().equals(store.id()) || it.type() == ComponentType.BROKER);
  }
}
