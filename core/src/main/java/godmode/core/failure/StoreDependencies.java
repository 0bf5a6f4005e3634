package godmode.core.failure;

import godmode.core.design.DependencyLink;
import godmode.core.design.Design;
import godmode.core.design.RuleSubject;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Who depends on a store, and which coordinators it depends on. */
final class StoreDependencies {
  /** Who only watches or copies a store does not depend on it. */
  private static final Set<ConnectionKind> NO_USE =
      EnumSet.of(
          ConnectionKind.METRICS,
          ConnectionKind.ADMIN,
          ConnectionKind.REPLICATION,
          ConnectionKind.USER);

  private static final Set<ConnectionKind> SYNCHRONOUS =
      EnumSet.of(ConnectionKind.CALL, ConnectionKind.ROUTE, ConnectionKind.AUTH);

  private static final Set<ComponentType> NO_USERS =
      EnumSet.of(ComponentType.ADMIN, ComponentType.METRICS, ComponentType.USER);

  private StoreDependencies() {}

  /** The components that use a store directly, sorted. */
  static List<String> users(Design design, String store) {
    return design.linksTo(store).stream()
        .filter(link -> !NO_USE.contains(link.kind()))
        .map(DependencyLink::source)
        .filter(source -> !source.equals(store) && isUser(design, source))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isUser(Design design, String id) {
    return design.service(id).filter(it -> NO_USERS.contains(it.type())).isEmpty();
  }

  /** The users of a store, and everyone who waits for one of them; sorted. */
  static List<String> affected(Design design, String store) {
    Set<String> affected = new TreeSet<>(users(design, store));
    Deque<String> open = new ArrayDeque<>(affected);
    while (!open.isEmpty()) {
      for (DependencyLink link : design.linksTo(open.remove())) {
        String caller = link.source();
        if (SYNCHRONOUS.contains(link.kind())
            && !caller.equals(store)
            && isUser(design, caller)
            && affected.add(caller)) {
          open.add(caller);
        }
      }
    }
    return List.copyOf(affected);
  }

  /** The coordinators that a store connects to, including controllers of its own product. */
  static List<RuleSubject> coordinators(Design design, RuleSubject store) {
    return design.linksFrom(store.id()).stream()
        .filter(link -> !NO_USE.contains(link.kind()) && !link.target().equals(store.id()))
        .<RuleSubject>flatMap(link -> coordinator(design, link, store).stream())
        .distinct()
        .toList();
  }

  private static Optional<? extends RuleSubject> coordinator(
      Design design, DependencyLink link, RuleSubject store) {
    Optional<? extends RuleSubject> discovery =
        design.service(link.target()).filter(it -> it.type() == ComponentType.DISCOVERY);
    return discovery.isPresent()
        ? discovery.filter(FailureModel::isStateful)
        : design
            .cluster(link.target())
            .filter(
                it ->
                    it.type() == ComponentType.COORDINATION
                        || (it.technology().equals(EffectiveFacts.productOf(store))
                            && design.ownersOf(it).contains(store.id())));
  }
}
