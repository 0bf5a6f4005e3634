package godmode.engine.analysis;

import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.evidence.ArchitectureStyle;
import godmode.core.evidence.Claim;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.ExistenceEvidenceKind;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFileKind;
import godmode.core.evidence.Topology;
import godmode.core.evidence.TopologyAssembler;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.core.review.RequirementEnvironments;
import godmode.core.vocabulary.ReplicationFamily;
import godmode.core.vocabulary.SpreadConstraint;
import godmode.core.vocabulary.Storage;
import godmode.engine.files.DotGodmodeFolder;
import godmode.engine.names.StoreProductNames;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The system that a design record describes, before any file deploys it: its services, its stores
 * and who uses what.
 */
public final class PlannedSystem {
  private static final String DETECTOR = RequirementEnvironments.PLAN;

  private static final int ZONES = 3;
  private static final int COPIES = 3;

  private final DeclaredValues declared;
  private final TechnologyLookup catalog;
  private final SourceLocation start;
  private final List<Evidence> evidence = new ArrayList<>();

  public PlannedSystem(String system, DeclaredValues declared, TechnologyLookup catalog) {
    this.declared = declared;
    this.catalog = catalog;
    this.start = SourceLocation.startOf(DotGodmodeFolder.FOLDER + "/" + system + ".design.yaml");
  }

  /** The components and connections; empty if the record names no store and no service. */
  public Optional<Topology> topology() {
    Set<String> stores = stores();
    Set<String> services = new LinkedHashSet<>(declared.keys("services"));
    services.addAll(declared.keys("dual-writes"));
    if (stores.isEmpty() && services.isEmpty()) {
      return Optional.empty();
    }
    stores.forEach(this::store);
    for (String service : services) {
      say(
          DesignRecordKey.of("services.*", service),
          new Claim.ComponentSeen(
              service,
              Optional.of(ComponentType.SERVICE),
              Optional.empty(),
              ExistenceEvidenceKind.DEPLOYED));
      uses(service).stream().filter(stores::contains).forEach(store -> use(service, store));
    }
    Topology found =
        new TopologyAssembler(id -> catalog.byId(id).map(Technology::type)).assemble(evidence);
    return Optional.of(found.classification().isDistributed() ? found : several(found, stores));
  }

  private Set<String> stores() {
    Set<String> stores = new LinkedHashSet<>(declared.keys("stores"));
    for (String data : declared.keys("data")) {
      stores.addAll(declared.list(DesignRecordKey.of("data.*.stores", data)));
    }
    return stores;
  }

  private List<String> uses(String service) {
    List<String> named = declared.list(DesignRecordKey.of("services.*.uses", service));
    return named.isEmpty() ? List.copyOf(stores()) : named;
  }

  private void store(String name) {
    Optional<Technology> technology =
        declared
            .text(DesignRecordKey.of("stores.*.technology", name))
            .or(() -> Optional.of(name))
            .flatMap(it -> StoreProductNames.find(it, catalog));
    say(
        DesignRecordKey.of("stores.*", name),
        new Claim.ComponentSeen(
            name,
            Optional.of(
                technology
                    .map(Technology::type)
                    .filter(ComponentType::keepsState)
                    .orElse(ComponentType.DATABASE)),
            technology.map(Technology::id),
            ExistenceEvidenceKind.DEPLOYED));
    String nodes =
        DesignRecordKey.of(
            declared.text(DesignRecordKey.of("stores.*.nodes", name)).isPresent()
                ? "stores.*.nodes"
                : "stores.*.replication.copies",
            name);
    Optional<Integer> members =
        declared.text(nodes).filter(text -> text.matches("\\d{1,5}")).map(Integer::valueOf);
    members.ifPresent(
        n ->
            say(
                nodes,
                new Claim.AttributeSeen(
                    name, ObservedValue.stated(Attributes.MEMBERS, n, place(nodes)))));
    settings(name, technology, members.orElse(1));
  }

  /**
   * The settings that the plan stands for. {@code PlannedStoreSettings} lists them for the reader.
   */
  private void settings(String name, Optional<Technology> product, int members) {
    boolean persists = product.filter(it -> !it.stateful()).isEmpty();
    state(name, Attributes.STORAGE, persists ? Storage.NETWORK : Storage.MEMORY);

    Optional<String> spread = declared.text(DesignRecordKey.of("stores.*.spread", name));
    int regions = declared.text("system.regions").map(Integer::valueOf).orElse(1);
    if (regions > 1 && (members == 1 || spread.isPresent())) {
      state(name, Attributes.REGIONS, spread.equals(Optional.of("region")) ? regions : 1);
    }
    if (members == 1) {
      return;
    }
    state(name, Attributes.JOINED, true);
    if (spread.isPresent()) {
      state(name, Attributes.NODE_SPREAD, SpreadConstraint.ONE_EACH);
    }
    if (spread.filter(it -> !it.equals("node")).isPresent()) {
      state(name, Attributes.ZONE_SPREAD, SpreadConstraint.EVEN);
      state(name, Attributes.ZONES, ZONES);
    }
    product.ifPresent(it -> replication(name, it, members));
  }

  private void replication(String name, Technology product, int members) {
    Optional<ReplicationFamily> family = StoreProductNames.family(product);
    int copies =
        declared
            .text(DesignRecordKey.of(Attributes.REPLICATION_FACTOR.record(), name))
            .map(Integer::valueOf)
            .orElse(Math.min(COPIES, members));
    if (family
        .filter(Set.of(ReplicationFamily.IN_SYNC_REPLICAS, ReplicationFamily.LEADERLESS)::contains)
        .isPresent()) {
      state(name, Attributes.REPLICATION_FACTOR, copies);
    }
    if (product.id().equals("kafka")) {
      state(name, Attributes.MIN_INSYNC_REPLICAS, copies >= COPIES ? 2 : 1);
    }
    if (StoreProductNames.canReplicateSynchronously(product)) {
      state(name, Attributes.FENCED, true);
    }
  }

  private <T> void state(String store, Attribute<T> attribute, T value) {
    String path = DesignRecordKey.of("stores.*", store);
    say(path, new Claim.AttributeSeen(store, ObservedValue.stated(attribute, value, place(path))));
  }

  private void use(String service, String store) {
    ConnectionKind kind =
        evidence.stream()
            .map(Evidence::claim)
            .filter(Claim.ComponentSeen.class::isInstance)
            .map(Claim.ComponentSeen.class::cast)
            .filter(seen -> seen.name().equals(store))
            .flatMap(seen -> seen.type().stream())
            .findFirst()
            .map(ConnectionKind::to)
            .orElse(ConnectionKind.DATA);
    say(
        DesignRecordKey.of("services.*", service),
        new Claim.ConnectionSeen(
            service, store, kind, kind == ConnectionKind.DEPENDENCY ? "messages" : "", List.of()));
  }

  private void say(String path, Claim claim) {
    evidence.add(
        new Evidence(
            claim,
            place(path),
            DETECTOR,
            InferenceLevel.STATED,
            new Evidence.Source(start.file(), SourceFileKind.APPLICATION, Environment.DEFAULT)));
  }

  /** Where the record declares something at or below a path; its start for what was just said. */
  private SourceLocation place(String path) {
    return declared.all().entrySet().stream()
        .filter(entry -> entry.getKey().equals(path) || entry.getKey().startsWith(path + "."))
        .flatMap(entry -> entry.getValue().origin().place().stream())
        .findFirst()
        .orElse(start);
  }

  /** A plan for several members is distributed, though nothing is deployed yet. */
  private Topology several(Topology found, Set<String> stores) {
    List<String> replicated =
        stores.stream()
            .filter(
                store ->
                    isSeveral(DesignRecordKey.of("stores.*.nodes", store))
                        || isSeveral(DesignRecordKey.of("stores.*.replication.copies", store)))
            .toList();
    return replicated.isEmpty()
        ? found
        : new Topology(
            new ArchitectureStyle(
                "microservices",
                "the design plans several members of " + String.join(", ", replicated)),
            found.components(),
            found.connections(),
            found.topics(),
            found.guards(),
            found.flows(),
            found.environments(),
            found.unread());
  }

  private boolean isSeveral(String path) {
    return declared.text(path).filter(text -> text.matches("[2-9]|[1-9]\\d+")).isPresent();
  }
}
