package godmode.templates.document;

import godmode.core.design.DecisionOrigin;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.core.vocabulary.SharedPhrases;
import godmode.core.vocabulary.Storage;
import godmode.core.wording.FaultDescription;
import godmode.templates.StoreProductAndUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a component is, who uses it, and what people have planned for its failure.
 *
 * @param what its product and size
 * @param addressed the components whose settings or code lead to this store
 * @param inferred the components whose files only refer to its product
 * @param about further sentences
 * @param plan what the design record says about its failure; proposals that nobody read are left
 *     out
 */
public record ComponentProfile(
    String name,
    String what,
    List<EvidenceLink> at,
    List<Client> addressed,
    List<Client> inferred,
    String about,
    String plan,
    List<EvidenceLink> planAt) {
  private static final int NAMES_SHOWN = 8;

  /** A component that uses a store, and the place that shows it. */
  public record Client(String name, List<EvidenceLink> at) {}

  static ComponentProfile ofStore(Review review, ReviewedStore store, String up) {
    StoreProductAndUsers described = new StoreProductAndUsers(review, store);
    List<String> what = new ArrayList<>(List.of(described.product()));
    store.cluster().fact(Attributes.MANAGED_SERVICE).value().ifPresent(it -> what.add("on " + it));
    store.size().ifPresent(what::add);
    if (review.declared().has(DesignRecordKey.of("map.*", store.id()))) {
      what.add("as corrected in the design record");
    }
    List<String> about = new ArrayList<>();
    if (described.isOnlyImported()) {
      about.add("Only a client library points to it.");
    }
    names("A startup dependency of ", described.dependents()).ifPresent(about::add);
    names(
            "According to the design record, it is used by ",
            described.users().stream().filter(described::isDeclaredUser).toList())
        .ifPresent(about::add);
    FaultDescription.caveat(store.cluster())
        .filter(unused -> store.analysis().storage().matches(Storage::survivesRestart))
        .ifPresent(about::add);
    return new ComponentProfile(
        store.id(),
        String.join(", ", what),
        EvidenceLink.first(described.definition().stream().toList(), up),
        clients(described, true, up),
        clients(described, false, up),
        String.join(" ", about),
        plan(review, store.id()),
        planAt(review.declared(), store.id(), up));
  }

  /** Only the plan of a component. */
  static ComponentProfile ofPlan(Review review, String id, String up) {
    return new ComponentProfile(
        id,
        "",
        List.of(),
        List.of(),
        List.of(),
        "",
        plan(review, id),
        planAt(review.declared(), id, up));
  }

  private static Optional<String> names(String start, List<String> names) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(start + SharedPhrases.some(names, NAMES_SHOWN) + ".");
  }

  private static List<Client> clients(StoreProductAndUsers store, boolean addressed, String up) {
    List<Client> clients = new ArrayList<>();
    for (String user : store.users()) {
      Optional<SourceLocation> address = store.address(user);
      Optional<SourceLocation> place = address.or(() -> store.reference(user));
      if (address.isPresent() == addressed && place.isPresent() && !store.isDeclaredUser(user)) {
        clients.add(new Client(user, EvidenceLink.first(List.of(place.get()), up)));
      }
    }
    return clients;
  }

  private static String plan(Review review, String id) {
    DeclaredValues declared = review.declared();
    String path = DesignRecordKey.of("failure-modes.*.", id);
    Function<String, Optional<String>> said =
        field -> declared.text(path + field).filter(text -> !text.isBlank());
    if (said.apply("reviewed").filter("skipped"::equals).isPresent()) {
      return "";
    }
    String whenDown = DesignRecordKey.of("dependencies.*.when-down", id);
    Optional<String> callers =
        Optional.of(whenDown)
            .filter(
                it ->
                    declared.has(it) && DecisionOrigin.of(declared, it) != DecisionOrigin.PROPOSAL)
            .map(unused -> new CallerFallbackRows(review).without(id))
            .filter(text -> !text.isEmpty());
    return Stream.of(
            said.apply("impact").map(it -> "impact: " + it),
            callers.map(it -> "while it is down, " + it),
            declared
                .text(DesignRecordKey.of("dependencies.*.because", id))
                .map(it -> "reason: " + it),
            said.apply("detection").map(it -> "detection: " + it),
            said.apply("recovery").map(it -> "recovery: " + it),
            said.apply("mitigation").map(it -> "mitigation: " + it),
            said.apply("rto").map(it -> "RTO " + it),
            said.apply("rpo").map(it -> "RPO " + it))
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; "));
  }

  private static List<EvidenceLink> planAt(DeclaredValues declared, String id, String up) {
    String key = DesignRecordKey.key(id);
    return EvidenceLink.first(
        Stream.of("failure-modes." + key, "dependencies." + key)
            .flatMap(path -> declared.keys(path).stream().map(field -> path + "." + field))
            .flatMap(path -> declared.at(path).stream())
            .flatMap(said -> said.origin().place().stream())
            .toList(),
        up);
  }
}
