package godmode.templates.document;

import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Edge;
import godmode.core.design.DesignRecordKey;
import godmode.core.evidence.Environment;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Fault;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.core.vocabulary.EdgeType;
import godmode.core.vocabulary.SharedPhrases;
import godmode.core.vocabulary.Storage;
import godmode.core.wording.FaultDescription;
import godmode.core.wording.ImpactWords;
import godmode.core.wording.RecoveryDescription;
import godmode.templates.StoreProductAndUsers;
import godmode.templates.diagram.StoreClientsView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part for the person on call: what each failure does to each store. */
public final class StoreRunbookSections {
  private static final int NAMES_SHOWN = 8;

  /**
   * One failure.
   *
   * @param at where the cause is written; none if the row stands for several stores
   */
  public record Row(
      String failure, String effect, String recovery, String why, List<EvidenceLink> at) {}

  /**
   * One store.
   *
   * @param what its product and size
   * @param addressed the components that are configured with its address
   * @param inferred the components whose files only refer to its product
   * @param about further sentences
   */
  public record Store(
      String name,
      String what,
      List<EvidenceLink> at,
      List<Client> addressed,
      List<Client> inferred,
      String about) {}

  /** A component that uses a store, and the places that show it. */
  public record Client(String name, List<EvidenceLink> at) {}

  /** Stores that fail alike; without rows if nothing is known about their failures. */
  public record Section(String title, List<Store> stores, List<Row> rows, String unknown) {}

  private final Review review;
  private final String up;
  private final List<ReviewedStore> stores;

  StoreRunbookSections(Review review, String up) {
    this.review = review;
    this.up = up;
    this.stores = ReviewedStore.all(review.designs());
  }

  private static boolean isCovered(ReviewedStore store) {
    return store.isInScope()
        && (store.holdsApplicationData() || !store.design().ownersOf(store.cluster()).isEmpty());
  }

  private Stream<ReviewedStore> covered() {
    return stores.stream().filter(StoreRunbookSections::isCovered);
  }

  /** The costliest failure first; stores about which nothing is known come last. */
  List<Section> sections() {
    Map<List<Row>, List<ReviewedStore>> alike = new LinkedHashMap<>();
    covered()
        .sorted(Comparator.comparingInt(StoreRunbookSections::rank))
        .forEach(
            store ->
                alike.computeIfAbsent(rows(store, false), unused -> new ArrayList<>()).add(store));
    return alike.entrySet().stream().map(it -> section(it.getValue(), it.getKey())).toList();
  }

  private static int rank(ReviewedStore store) {
    if (isUnknown(store)) {
      return 4;
    }
    if (store.analysis().isCache()) {
      return 3;
    }
    if (store.scenarios().stream().anyMatch(FaultDescription::losesData)) {
      return 0;
    }
    return store.scenarios().stream().anyMatch(FaultDescription::isBad) ? 1 : 2;
  }

  private static boolean isUnknown(ReviewedStore store) {
    return store.scenarios().stream().allMatch(FaultDescription::isUnknown);
  }

  private Section section(List<ReviewedStore> alike, List<Row> rows) {
    boolean alone = alike.size() == 1;
    return new Section(
        SharedPhrases.some(alike.stream().map(ReviewedStore::id).toList(), 4),
        alike.stream().map(this::store).toList(),
        alone ? rows(alike.get(0), true) : rows,
        rows.isEmpty()
            ? "godmode could not determine how "
                + (alone ? "it is" : "they are")
                + " run, so the effect of a failure is unknown."
            : "");
  }

  private Store store(ReviewedStore store) {
    StoreProductAndUsers it = new StoreProductAndUsers(review, store);
    List<String> what = new ArrayList<>(List.of(it.product()));
    store
        .cluster()
        .fact(Attributes.MANAGED_SERVICE)
        .value()
        .ifPresent(name -> what.add("on " + name));
    store.size().ifPresent(what::add);
    if (review.designs().stream().filter(one -> one.cluster(store.id()).isPresent()).count() > 1
        && !store.design().environment().equals(Environment.DEFAULT)) {
      what.add("in the environment " + store.design().environment());
    }
    if (review.declared().has(DesignRecordKey.of("map.*", store.id()))) {
      what.add("as corrected in the design record");
    }
    List<String> about = new ArrayList<>();
    if (it.isOnlyImported()) {
      about.add("Only a client library points to it.");
    }
    List<Client> addressed = clients(it, true);
    List<Client> inferred = clients(it, false);
    if (!addressed.isEmpty() && store.analysis().members().is(1)) {
      about.add("It has no replica." + whileDown(store, addressed));
    }
    names("A startup dependency of ", it.dependents()).ifPresent(about::add);
    List<String> declared = it.users().stream().filter(it::isDeclaredUser).toList();
    names("According to the design record, it is used by ", declared).ifPresent(about::add);
    if (addressed.isEmpty() && inferred.isEmpty() && declared.isEmpty()) {
      about.add("godmode did not identify its clients.");
    }
    FaultDescription.caveat(store.cluster())
        .filter(unused -> store.analysis().storage().matches(Storage::survivesRestart))
        .ifPresent(about::add);
    return new Store(
        store.id(),
        String.join(", ", what),
        EvidenceLink.first(it.definition().stream().toList(), up),
        addressed,
        inferred,
        String.join(" ", about));
  }

  /** What its clients lose without a store, each by its most harmful edge to it. */
  private static String whileDown(ReviewedStore store, List<Client> clients) {
    Map<EdgeType, List<String>> byType = new TreeMap<>(Comparator.reverseOrder());
    for (Client client : clients) {
      EdgeType worst =
          DependencyGraph.of(store.design()).edgesFrom(client.name()).stream()
              .filter(edge -> edge.target().equals(store.id()))
              .map(Edge::type)
              .max(Comparator.naturalOrder())
              .orElse(EdgeType.UNKNOWN);
      byType.computeIfAbsent(worst, unused -> new ArrayList<>()).add(client.name());
    }
    return byType.entrySet().stream()
        .map(
            group ->
                ImpactWords.whileDown(
                    group.getKey(), SharedPhrases.some(group.getValue(), NAMES_SHOWN)))
        .collect(Collectors.joining("; ", " While it is down, ", "."));
  }

  private List<Client> clients(StoreProductAndUsers store, boolean addressed) {
    List<Client> clients = new ArrayList<>();
    for (String user : store.users()) {
      Optional<SourceLocation> address = store.address(user);
      List<SourceLocation> places =
          Stream.concat(address.stream(), store.reference(user).stream()).toList();
      if (address.isPresent() == addressed && !places.isEmpty() && !store.isDeclaredUser(user)) {
        clients.add(new Client(user, EvidenceLink.of(places, up)));
      }
    }
    return clients;
  }

  /** The stores and the components that have their addresses; empty if none has. */
  String diagram() {
    Map<String, List<String>> clients = new LinkedHashMap<>();
    covered()
        .forEach(
            store ->
                clients.put(
                    store.id(),
                    clients(new StoreProductAndUsers(review, store), true).stream()
                        .map(Client::name)
                        .toList()));
    return StoreClientsView.of(clients);
  }

  private static Optional<String> names(String start, List<String> names) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(start + SharedPhrases.some(names, NAMES_SHOWN) + ".");
  }

  /** Failures that read the same share a row. */
  private List<Row> rows(ReviewedStore store, boolean linked) {
    if (isUnknown(store)) {
      return List.of();
    }
    Map<List<String>, List<FaultDescription>> alike = new LinkedHashMap<>();
    for (FaultDescription it : store.scenarios()) {
      List<String> cells =
          List.of(
              it.effect(),
              RecoveryDescription.of(store.analysis(), it.outcome()),
              it.outcome().because());
      alike.computeIfAbsent(cells, unused -> new ArrayList<>()).add(it);
    }
    List<Row> rows = new ArrayList<>();
    alike.forEach(
        (cells, all) ->
            rows.add(
                new Row(
                    SharedPhrases.capitalized(
                        SharedPhrases.alternatives(
                            all.stream().map(FaultDescription::condition).toList())),
                    SharedPhrases.capitalized(cells.get(0)) + ".",
                    cells.get(1),
                    cells.get(2),
                    linked ? EvidenceLink.first(all.get(0).outcome().evidence(), up) : List.of())));
    return rows;
  }

  /** What holds for all stores that Compose runs; empty if it runs none. */
  String oneHost() {
    List<String> names =
        covered().filter(it -> it.analysis().isOnOneHost()).map(ReviewedStore::id).toList();
    return names.isEmpty()
        ? ""
        : "Compose runs "
            + SharedPhrases.some(names, NAMES_SHOWN)
            + " on one host. Losing that host stops "
            + (names.size() == 1 ? "it" : "all of them")
            + ", and loses the data on its disks unless a backup exists elsewhere.";
  }

  /** The stores that have no section, each with the reason. */
  List<String> omitted() {
    return stores.stream()
        .filter(store -> !isCovered(store))
        .map(
            store ->
                store.isInScope()
                    ? store.design().internalStoreReason(store.cluster()).orElse(store.id())
                    : store.id()
                        + " was found only in files that godmode classifies as "
                        + store.design().environment())
        .toList();
  }

  /** What a partition does to each store that has replicas. */
  Table partitions() {
    Table table = Table.of("store", "if the network splits", "recovery", "why");
    covered()
        .forEach(
            store ->
                FaultDescription.of(store.analysis(), Fault.PARTITION)
                    .ifPresent(
                        it ->
                            table.row(
                                Table.Cell.linked(
                                    store.id(), EvidenceLink.first(it.outcome().evidence(), up)),
                                it.effect(),
                                RecoveryDescription.of(store.analysis(), it.outcome()),
                                it.outcome().because())));
    return table;
  }
}
