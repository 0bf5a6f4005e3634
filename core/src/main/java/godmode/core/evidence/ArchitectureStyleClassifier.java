package godmode.core.evidence;

import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.fact.Facts;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Classifies the whole system. Only services count: gateways, dashboards, jobs and load generators
 * do not make a system distributed.
 */
final class ArchitectureStyleClassifier {
  private static final int NAMED_MAX = 5;

  /** A system is a monolith if at least one in this many services shares a database. */
  private static final int SHARING_PART = 3;

  /** Uses of a broker that do not make a system event-driven. */
  private static final Set<ConnectionKind> ELSEWISE =
      EnumSet.of(
          ConnectionKind.CONFIG, ConnectionKind.LOG, ConnectionKind.METRICS, ConnectionKind.TRACE);

  private final List<String> systems;
  private final SortedSet<String> services;
  private final List<Component> stores;
  private final SortedSet<String> brokers;
  private final List<Connection> connections;
  private final SortedMap<String, Component> components = new TreeMap<>();

  private ArchitectureStyleClassifier(
      Collection<Component> all, Collection<Connection> connections, List<String> systems) {
    this.systems = List.copyOf(systems);
    this.services = ids(all, ComponentType.SERVICE);
    this.stores = all.stream().filter(one -> one.type().keepsState()).toList();
    this.brokers = ids(all, ComponentType.BROKER);
    this.connections = connections.stream().sorted().toList();
    all.forEach(one -> components.put(one.id(), one));
  }

  private static SortedSet<String> ids(Collection<Component> all, ComponentType type) {
    return all.stream()
        .filter(one -> one.type() == type)
        .map(Component::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Classifies.
   *
   * @param systems the folders of independent systems, if it is no single one
   */
  static ArchitectureStyle classify(
      Collection<Component> all, Collection<Connection> connections, List<String> systems) {
    return new ArchitectureStyleClassifier(all, connections, systems).classify();
  }

  private ArchitectureStyle classify() {
    if (services.isEmpty() && stores.isEmpty()) {
      return new ArchitectureStyle("unknown", "no service and no store was found");
    }
    if (services.size() <= 1
        && stores.size() <= 1
        && stores.stream().allMatch(ArchitectureStyleClassifier::isSingle)) {
      return new ArchitectureStyle("not-distributed", counted() + "; " + change());
    }
    if (services.isEmpty()) {
      return replicated().orElseGet(() -> new ArchitectureStyle("unknown", counted()));
    }
    if (systems.size() > 1) {
      return new ArchitectureStyle(
          "several-systems",
          count(systems, "system") + " that share nothing; review each by its folder");
    }
    Optional<String> shared = services.size() < 2 ? Optional.empty() : shared();
    if (shared.isPresent()) {
      return new ArchitectureStyle("distributed-monolith", shared.get());
    }
    if (services.size() >= 2 && brokered().isPresent()) {
      return new ArchitectureStyle("event-driven", brokered().get());
    }
    return new ArchitectureStyle("microservices", counted());
  }

  /** What would make it distributed. */
  private String change() {
    return stores.isEmpty()
        ? "a second service would change that, or a store of its own"
        : "a second service would change that, or a copy of the store";
  }

  /** Stores with members of their own are a distributed system without any application. */
  private Optional<ArchitectureStyle> replicated() {
    List<String> ids =
        stores.stream().filter(store -> !isSingle(store)).map(Component::id).sorted().toList();
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ArchitectureStyle(
                "replicated-store",
                count(ids, "store") + (ids.size() == 1 ? " has" : " have") + " several members"));
  }

  private static boolean isSingle(Component store) {
    return store.members().isEmpty()
        && store.facts().values().stream()
            .noneMatch(ArchitectureStyleClassifier::isClusterOfUnknownSize)
        && store.facts().values().stream()
            .flatMap(
                facts ->
                    Stream.of(Attributes.MEMBERS, Attributes.VOTERS, Attributes.PEERS)
                        .flatMap(attribute -> numbers(facts.get(attribute))))
            .allMatch(members -> members <= 1);
  }

  private static boolean isClusterOfUnknownSize(Facts facts) {
    return facts.get(Attributes.MEMBERS).isAbsent()
        && facts.get(Attributes.JOINED).value().orElse(false);
  }

  /** Files that disagree on the member count still agree that there are members. */
  private static Stream<Integer> numbers(Fact<Integer> fact) {
    return fact instanceof Fact.Disputed<Integer> disputed
        ? disputed.sides().stream().flatMap(side -> side.value().stream())
        : fact.value().stream();
  }

  private String counted() {
    List<String> ids = stores.stream().map(Component::id).sorted().toList();
    return count(services, "service") + " and " + count(ids, "store");
  }

  private static String count(Collection<String> ids, String what) {
    if (ids.isEmpty()) {
      return "no " + what;
    }
    return ids.size() + " " + what + (ids.size() == 1 ? "" : "s") + " (" + listed(ids) + ")";
  }

  private static String listed(Collection<String> ids) {
    String first = ids.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
    return ids.size() <= NAMED_MAX ? first : first + " and " + (ids.size() - NAMED_MAX) + " more";
  }

  /**
   * The services that share the most-used database. A few such services do not classify the system,
   * although their findings remain.
   */
  private Optional<String> shared() {
    SortedMap<String, NavigableSet<String>> users = new TreeMap<>();
    for (Connection connection : connections) {
      Component target = components.get(connection.target());
      if (target == null
          || target.type() != ComponentType.DATABASE
          || connection.kind() != ConnectionKind.DATA
          || !services.contains(connection.source())) {
        continue;
      }
      connection
          .facts()
          .get(Attributes.DATABASE)
          .value()
          .ifPresent(
              name ->
                  users
                      .computeIfAbsent(
                          "the database " + name + " on " + target.id(), unused -> new TreeSet<>())
                      .add(connection.source()));
    }
    ConnectedApplicationGroups ties = new ConnectedApplicationGroups();
    for (Connection one : connections) {
      Component target = components.get(one.target());
      if (target != null) {
        ties.add(one.source(), one.target(), one.kind(), one.isNamed(), target.type());
      }
    }
    List<String> most = List.of();
    String database = "";
    for (Map.Entry<String, NavigableSet<String>> use : users.entrySet()) {
      List<String> sharing =
          SameNameComponents.distinct(ties.largestSystem(use.getValue()), this::names);
      if (sharing.size() > most.size()) {
        most = sharing;
        database = use.getKey();
      }
    }
    return most.size() > 1 && most.size() * SHARING_PART >= services.size()
        ? Optional.of(
            String.format("%s of %s share %s", count(most, "service"), services.size(), database))
        : Optional.empty();
  }

  private List<String> names(String id) {
    Component component = components.get(id);
    return component == null ? List.of(id) : component.names();
  }

  private Optional<String> brokered() {
    if (brokers.isEmpty()) {
      return Optional.empty();
    }
    NavigableSet<String> talking = new TreeSet<>();
    for (Connection connection : connections) {
      if (brokers.contains(connection.target())
          && services.contains(connection.source())
          && (connection.kind() == ConnectionKind.PUBLISH
              || connection.kind() == ConnectionKind.CONSUME)) {
        talking.add(connection.source());
      }
    }
    if (talking.isEmpty()) {
      List<String> own = forServices();
      return own.isEmpty()
          ? Optional.empty()
          : Optional.of(count(services, "service") + " and " + count(own, "broker"));
    }
    return Optional.of(
        String.format(
            "%d of %s publish to or consume from %s",
            talking.size(), count(services, "service"), listed(brokers)));
  }

  /**
   * The brokers that may connect the services although no producer was found: they are deployed
   * with two services and have no other purpose.
   */
  private List<String> forServices() {
    Set<String> usedElsewise =
        connections.stream()
            .filter(one -> ELSEWISE.contains(one.kind()))
            .map(Connection::target)
            .collect(Collectors.toSet());
    Map<Environment, Long> servicesIn =
        components.values().stream()
            .filter(one -> one.type() == ComponentType.SERVICE)
            .flatMap(one -> one.environments().stream())
            .collect(Collectors.groupingBy(one -> one, Collectors.counting()));
    return components.values().stream()
        .filter(
            one ->
                one.type() == ComponentType.BROKER
                    && one.presence() == ExistenceEvidenceKind.DEPLOYED)
        .filter(
            one -> one.environments().stream().anyMatch(in -> servicesIn.getOrDefault(in, 0L) >= 2))
        .map(Component::id)
        .filter(id -> !usedElsewise.contains(id))
        .toList();
  }
}
