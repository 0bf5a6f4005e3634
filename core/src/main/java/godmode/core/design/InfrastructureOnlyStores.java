package godmode.core.design;

import godmode.core.catalog.TechnologyRole;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.fact.Attributes;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Stores that hold nothing of the application: no request waits for them, so nobody decides what
 * they do during a partition.
 */
final class InfrastructureOnlyStores {
  /** Connections that only monitor or replicate a store do not imply ownership. */
  private static final Set<ConnectionKind> LOOKING =
      EnumSet.of(
          ConnectionKind.METRICS,
          ConnectionKind.ADMIN,
          ConnectionKind.REPLICATION,
          ConnectionKind.USER);

  private final Cluster store;
  private final Design design;

  /** The stores that keep their own state there, such as the brokers of a ZooKeeper. */
  private final TreeSet<String> owners = new TreeSet<>();

  private boolean isObserving;
  private boolean isInUse;

  InfrastructureOnlyStores(Cluster store, Design design) {
    this.store = store;
    this.design = design;
    design.linksTo(store.id()).stream()
        .filter(link -> !LOOKING.contains(link.kind()))
        .forEach(this::use);
  }

  private void use(DependencyLink link) {
    Optional<Cluster> owner = design.cluster(link.source());
    if (owner.filter(it -> isSentinel(it, design)).isPresent()) {
      return;
    }
    if (owner.isPresent()) {
      if (!store.technology().equals(owner.get().technology()) || isController(owner.get())) {
        owners.add(link.source());
      }
      return;
    }
    Optional<ComponentType> type = design.service(link.source()).map(Service::type);
    if (type.filter(ComponentType::observes).isPresent()) {
      isObserving = true;
    } else if (type.filter(ComponentType.ADMIN::equals).isEmpty() && !startsAfter(link)) {
      isInUse = true;
    }
  }

  /** Starting after a coordinator does not count as using it. */
  private boolean startsAfter(DependencyLink link) {
    return link.kind() == ConnectionKind.DEPENDENCY && store.type() == ComponentType.COORDINATION;
  }

  /** Whether it only votes on the metadata of brokers of the same product, as KRaft has it. */
  private boolean isController(Cluster brokers) {
    return store.technology().flatMap(known -> known.quorum("controller")).isPresent()
        && store.fact(Attributes.VOTERS).value().isPresent()
        && brokers.fact(Attributes.VOTERS).value().isEmpty();
  }

  /** Detectors report Sentinels as a coordinator without a product of its own. */
  static boolean isSentinel(Cluster store, Design design) {
    return store.type() == ComponentType.COORDINATION
        && store.technology().isEmpty()
        && design.clusters().stream().anyMatch(it -> it.runs("redis") || it.runs("valkey"));
  }

  /** Why, as a clause; empty for a store of the application. */
  Optional<String> why() {
    if (store.technology().filter(it -> it.primaryRole() == TechnologyRole.SCHEDULER).isPresent()) {
      return Optional.of(store.id() + " schedules processes and holds no application data");
    }
    if (isSentinel(store, design)) {
      return Optional.of(
          store.id() + " runs Sentinels, which watch Redis and hold no application data");
    }
    if (design.isUnattachedBucket(store)) {
      return Optional.of("no component is known to use " + store.id());
    }
    if (store.fact(Attributes.FORWARDS_ONLY).value().orElse(false)
        && design.linksTo(store.id()).isEmpty()
        && design.linksFrom(store.id()).isEmpty()) {
      return Optional.of(store.id() + " only forwards notifications, such as alarms");
    }
    if (isInUse) {
      return Optional.empty();
    }
    if (!owners.isEmpty()) {
      return Optional.of("only " + String.join(", ", owners) + " uses " + store.id());
    }
    return isObserving
        ? Optional.of(store.id() + " holds logs, metrics or traces only")
        : Optional.empty();
  }

  /** The stores that keep their own state there; none if anything else uses it, too. */
  List<String> owners() {
    return isInUse || isSentinel(store, design) ? List.of() : List.copyOf(owners);
  }
}
