package godmode.engine.analysis;

import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.evidence.Component;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.Connection;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.DetectionSite;
import godmode.core.evidence.Environment;
import godmode.core.evidence.ExistenceEvidenceKind;
import godmode.core.evidence.Persistence;
import godmode.core.evidence.SourceFileKind;
import godmode.core.evidence.Topology;
import godmode.core.fact.Attributes;
import godmode.core.fact.Facts;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.core.role.StoreRole;
import godmode.core.vocabulary.DeclaredStoreRole;
import godmode.core.vocabulary.Orchestrator;
import godmode.core.vocabulary.Storage;
import godmode.engine.files.DotGodmodeFolder;
import godmode.engine.names.StoreProductNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Applies the {@code map} section of a design record to the topology that the files show. */
public final class TopologyCorrections {
  private static final String DETECTOR = "map-correction";

  private final Topology topology;
  private final DeclaredValues declared;
  private final TechnologyLookup catalog;
  private final SourceLocation record;
  private final Map<String, Component> components = new TreeMap<>();
  private List<Connection> connections;

  private TopologyCorrections(
      Topology topology, String system, DeclaredValues declared, TechnologyLookup catalog) {
    this.topology = topology;
    this.declared = declared;
    this.catalog = catalog;
    this.record = SourceLocation.startOf(DotGodmodeFolder.FOLDER + "/" + system + ".design.yaml");
    topology.components().forEach(it -> components.put(it.id(), it));
    this.connections = topology.connections();
  }

  /** The corrected topology. An entry about a component that no longer exists has no effect. */
  public static Topology apply(
      Topology topology, String system, DeclaredValues declared, TechnologyLookup catalog) {
    List<String> names = declared.keys("map");
    if (names.isEmpty()) {
      return topology;
    }
    TopologyCorrections map = new TopologyCorrections(topology, system, declared, catalog);
    names.forEach(map::add);
    names.forEach(map::merge);
    names.forEach(map::correct);
    names.forEach(map::connect);
    names.forEach(map::remove);
    return topology
        .rearranged(List.copyOf(map.components.values()), map.connections)
        .with(
            topology.deployments().stream()
                .map(it -> it.with(apply(it.topology(), system, declared, catalog)))
                .toList());
  }

  private static String path(String name, String field) {
    return DesignRecordKey.of("map.*." + field, name);
  }

  private Optional<Technology> technology(String name) {
    return declared
        .text(path(name, "technology"))
        .flatMap(it -> StoreProductNames.find(it, catalog));
  }

  private DetectionSite site(String path) {
    return new DetectionSite(
        declared.at(path).flatMap(it -> it.origin().place()).orElse(record), DETECTOR);
  }

  /** A product that the catalog lacks is a database about which nothing else is known. */
  private void add(String name) {
    String path = path(name, "technology");
    if (declared.has(path) && !components.containsKey(name)) {
      create(name, ComponentType.DATABASE, site(path));
    }
    String service = path(name, "service");
    if (declared.text(service).equals(Optional.of("true")) && !components.containsKey(name)) {
      create(name, ComponentType.SERVICE, site(service));
    }
  }

  private void create(String name, ComponentType type, DetectionSite site) {
    SortedMap<Environment, Facts> facts = new TreeMap<>();
    (topology.environments().isEmpty() ? List.of(Environment.DEFAULT) : topology.environments())
        .forEach(environment -> facts.put(environment, Facts.none(name)));
    components.put(
        name,
        new Component(
            name,
            List.of(name),
            type,
            Optional.empty(),
            ExistenceEvidenceKind.ADDRESSED,
            List.of(),
            facts,
            new TreeMap<>(),
            List.of(site)));
  }

  /** The store that stays keeps its facts, and takes over the names and users of the other. */
  private void merge(String name) {
    Component other = components.get(name);
    Component kept = components.get(survivor(name));
    if (other == null || kept == null || kept.id().equals(name)) {
      return;
    }
    TreeMap<Environment, Facts> facts = new TreeMap<>(other.facts());
    facts.putAll(kept.facts());
    TreeMap<Environment, List<SourceFileKind>> platforms = new TreeMap<>(other.platforms());
    platforms.putAll(kept.platforms());
    components.remove(name);
    components.put(
        kept.id(),
        new Component(
            kept.id(),
            Stream.concat(kept.names().stream(), other.names().stream())
                .distinct()
                .sorted()
                .toList(),
            kept.type(),
            kept.technology(),
            kept.presence(),
            kept.members(),
            facts,
            platforms,
            kept.detectionSites(),
            kept.recognized()));
    UnaryOperator<String> renamed = id -> id.equals(name) ? kept.id() : id;
    Map<Connection, Connection> merged = new TreeMap<>();
    for (Connection it : connections) {
      Connection moved =
          between(renamed.apply(it.source()), renamed.apply(it.target()), it, it.environments());
      merged.merge(
          moved,
          moved,
          (a, b) ->
              between(
                  a.source(),
                  a.target(),
                  a,
                  Stream.concat(a.environments().stream(), b.environments().stream())
                      .distinct()
                      .sorted()
                      .toList()));
    }
    connections = merged.values().stream().filter(it -> !it.source().equals(it.target())).toList();
  }

  /** The end of a chain of merges; a cycle ends where it began. */
  private String survivor(String name) {
    Set<String> seen = new HashSet<>();
    String current = name;
    while (seen.add(current)) {
      current = declared.text(path(current, "same-as")).orElse(current);
    }
    return current;
  }

  private static Connection between(
      String source, String target, Connection it, List<Environment> environments) {
    return new Connection(
        source,
        target,
        it.kind(),
        it.protocol(),
        environments,
        it.facts(),
        it.detectionSites(),
        it.isNamed(),
        it.addresses());
  }

  private void correct(String name) {
    Component it = components.get(name);
    if (it == null) {
      return;
    }
    Facts.Collector corrected = Facts.about(name);
    declared
        .at(path(name, "members"))
        .ifPresent(
            given -> {
              corrected.add(Attributes.MEMBERS, Integer.valueOf(given.text()), given.origin());
              corrected.add(Attributes.JOINED, true, given.origin());
            });
    declared
        .at(path(name, "storage"))
        .ifPresent(
            given -> {
              Storage storage = Attributes.STORAGE.parse(given.text()).orElseThrow();
              corrected.add(Attributes.STORAGE, storage, given.origin());
              Persistence.of(storage)
                  .ifPresent(kept -> corrected.add(Attributes.PERSISTENT, kept, given.origin()));
            });
    declared
        .at(path(name, "role"))
        .ifPresent(
            given -> {
              DeclaredStoreRole role = Attributes.STORE_ROLE.parse(given.text()).orElseThrow();
              corrected.add(Attributes.STORE_ROLE, role, given.origin());
              corrected.add(
                  Attributes.CACHE_ONLY, StoreRole.from(role) == StoreRole.CACHE, given.origin());
            });
    // Nobody but its provider runs a product such as DynamoDB.
    declared
        .at(path(name, "technology"))
        .filter(unused -> it.presence() == ExistenceEvidenceKind.ADDRESSED)
        .filter(unused -> technology(name).filter(StoreProductNames::isServerless).isPresent())
        .or(() -> declared.at(path(name, "managed")).filter(given -> given.text().equals("true")))
        .ifPresent(
            given -> corrected.add(Attributes.ORCHESTRATOR, Orchestrator.MANAGED, given.origin()));
    SortedMap<Environment, Facts> facts = new TreeMap<>(it.facts());
    facts.replaceAll((environment, detected) -> corrected.facts().over(detected));
    boolean renamed = declared.has(path(name, "technology"));
    ComponentType type =
        technology(name)
            .map(Technology::type)
            .orElse(renamed && !it.type().keepsState() ? ComponentType.DATABASE : it.type());
    components.put(
        name,
        new Component(
            name,
            it.names(),
            type,
            renamed ? technology(name).map(Technology::id) : it.technology(),
            it.presence(),
            it.members(),
            facts,
            it.platforms(),
            it.detectionSites(),
            renamed ? InferenceLevel.STATED : it.recognized()));
  }

  /** The list replaces the detected users; a name that no file has is a service of its own. */
  private void connect(String name) {
    Component store = components.get(name);
    String path = path(name, "used-by");
    if (store == null || !declared.has(path)) {
      return;
    }
    List<String> users =
        declared.list(path).stream().filter(it -> !it.equals("none") && !it.equals(name)).toList();
    List<Connection> all = new ArrayList<>(connections);
    all.removeIf(
        it ->
            it.target().equals(name)
                && (!users.contains(it.source()) || it.kind() == ConnectionKind.DEPENDENCY));
    for (String user : users) {
      if (!components.containsKey(user)) {
        create(user, ComponentType.SERVICE, site(path + ".0"));
      }
      if (all.stream().noneMatch(it -> it.source().equals(user) && it.target().equals(name))) {
        List<Environment> shared =
            Objects.requireNonNull(components.get(user)).environments().stream()
                .filter(store.environments()::contains)
                .toList();
        all.add(
            new Connection(
                user,
                name,
                ConnectionKind.to(store.type()),
                store.technology().orElse(store.type().word()),
                shared,
                Facts.none(user),
                List.of(site(path + ".0"))));
      }
    }
    connections = all;
  }

  private void remove(String name) {
    if (declared.text(path(name, "ignore")).equals(Optional.of("true"))) {
      components.remove(name);
      connections =
          connections.stream()
              .filter(it -> !it.source().equals(name) && !it.target().equals(name))
              .toList();
    }
  }
}
