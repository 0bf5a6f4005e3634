package godmode.core.function;

import godmode.core.dependency.ChannelEnd;
import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.MessagePath;
import godmode.core.dependency.Step;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.DetectedWiring;
import godmode.core.evidence.Wiring;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.DataAtStart;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the components that code may mean when its target cannot be resolved. Code can show that it
 * uses a database or sends a message, while the settings that say where are outside the repository.
 * Then none of the components that fit can be ruled out.
 */
final class UnresolvedTargets {

  /** Starts a target that names only a kind of component, as in {@code technology:redis}. */
  private static final String TECHNOLOGY_PREFIX = "technology:";

  private final DependencyGraph graph;

  /**
   * The components that the work may mean, by its component and route; the route is empty for all
   * its work.
   */
  private final Map<List<String>, Set<String>> candidatesByRoute = new HashMap<>();

  UnresolvedTargets(Design design) {
    this.graph = DependencyGraph.of(design);
    for (DetectedWiring detected : design.wiring()) {
      if (detected.wiring() instanceof Wiring.Need need && isUnresolved(need, design)) {
        add(need.source(), need.route(), graph.fitting(need.target()).stream());
      }
    }
    List<MessagePath> paths = MessagePath.allOf(design);
    List<ChannelEnd> consumersWithoutProducer =
        paths.stream()
            .filter(it -> it.sends().isEmpty())
            .flatMap(it -> it.receiver().stream())
            .toList();
    // A send without a known consumer may be meant for a consumer without a known producer.
    for (MessagePath path : paths.stream().filter(it -> it.receiver().isEmpty()).toList()) {
      for (ChannelEnd send : path.sends()) {
        add(
            path.producer(),
            send.handler().trigger().function(),
            consumersWithoutProducer.stream()
                .filter(it -> mayReach(send, it))
                .map(it -> it.handler().owner()));
      }
    }
  }

  private boolean isUnresolved(Wiring.Need need, Design design) {
    // A need is unresolved if it names a kind of component, and no connection of its source leads
    // to one. Calls of any service, and calls that could not be traced, are handled by Unexplained.
    // A service with an in-memory database needs no other one.
    return need.target().startsWith(TECHNOLOGY_PREFIX)
        && !need.target().equals(Wiring.Need.ANY_SERVICE)
        && need.basis() != Wiring.Basis.UNFOLLOWED
        && graph.targets(need.source(), need.target()).isEmpty()
        && !(need.target().equals(TECHNOLOGY_PREFIX + ComponentType.DATABASE.word())
            && hasOwnDatabase(need.source(), design));
  }

  private static boolean hasOwnDatabase(String service, Design design) {
    return design
        .service(service)
        .flatMap(it -> it.fact(Attributes.DATA_AT_START).value())
        .equals(Optional.of(DataAtStart.IN_MEMORY));
  }

  private static boolean mayReach(ChannelEnd send, ChannelEnd consumer) {
    // If both channel names were known and matched, the two would already form one path.
    return send.broker().component().equals(consumer.broker().component())
        && (send.name().isEmpty() || consumer.name().isEmpty());
  }

  private void add(String component, String route, Stream<String> targets) {
    targets.forEach(
        candidatesByRoute.computeIfAbsent(List.of(component, route), unused -> new HashSet<>())
            ::add);
  }

  /**
   * The components that the work at these steps may mean. Needs under the empty route apply to
   * every route of their component.
   */
  Stream<String> of(List<Step> steps) {
    return steps.stream()
        .flatMap(it -> Stream.of(List.of(it.component(), ""), List.of(it.component(), it.route())))
        .flatMap(it -> candidatesByRoute.getOrDefault(it, Set.of()).stream());
  }
}
