package godmode.templates.document;

import godmode.core.evidence.ComponentType;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.requirement.ReviewedStore;
import godmode.core.review.Review;
import godmode.core.vocabulary.SharedPhrases;
import godmode.core.wording.FaultDescription;
import godmode.core.wording.RecoveryDescription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What each failure does to each store of one deployment, for the person on call. */
public final class FailureModes {
  private static final int NAMES_SHOWN = 4;

  /**
   * Stores that fail alike.
   *
   * @param rows empty if nothing is known about their failures
   */
  public record Group(String title, List<ComponentProfile> components, List<Row> rows) {
    /** Whether the table needs a column for reasons. */
    public boolean hasReasons() {
      return rows.stream().anyMatch(row -> !row.reasons().isEmpty());
    }
  }

  /** The failures that have one effect. */
  public record Row(String failure, String effect, String recovery, List<Reason> reasons) {}

  /**
   * Why stores have an outcome.
   *
   * @param stores empty if it holds for the whole group
   * @param at empty if it holds for several stores
   */
  public record Reason(String stores, String text, List<EvidenceLink> at) {}

  /** What a row says apart from its reasons. */
  private record Effect(String effect, String recovery) {}

  private final Review review;
  private final String up;
  private final List<ReviewedStore> stores;

  /**
   * @param review that of one deployment
   */
  FailureModes(Review review, String up) {
    this.review = review;
    this.up = up;
    this.stores = ReviewedStore.all(review.designs());
  }

  /** A coordinator counts, because the stores that own it stop without it. */
  private static boolean isCovered(ReviewedStore store) {
    return !store.analysis().isAlarmTopic()
        && (store.holdsApplicationData() || !store.design().ownersOf(store.cluster()).isEmpty());
  }

  private Stream<ReviewedStore> covered() {
    return stores.stream().filter(FailureModes::isCovered);
  }

  /** The costliest failure first; stores about which nothing is known come last. */
  List<Group> groups() {
    Map<Map<Effect, List<String>>, List<ReviewedStore>> alike = new LinkedHashMap<>();
    covered()
        .sorted(Comparator.comparingInt(FailureModes::rank))
        .forEach(
            store ->
                alike.computeIfAbsent(conditions(store), unused -> new ArrayList<>()).add(store));
    return alike.entrySet().stream().map(it -> group(it.getValue(), it.getKey())).toList();
  }

  /** The other components for whose failure the design record has a plan. */
  List<ComponentProfile> otherPlans() {
    Set<String> described = covered().map(ReviewedStore::id).collect(Collectors.toSet());
    return review.topology().components().stream()
        .filter(it -> it.type() != ComponentType.USER && !described.contains(it.id()))
        .map(it -> ComponentProfile.ofPlan(review, it.id(), up))
        .filter(it -> !it.plan().isEmpty())
        .toList();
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

  private static Effect effect(ReviewedStore store, FaultDescription fault) {
    return new Effect(fault.effect(), RecoveryDescription.of(store.analysis(), fault.outcome()));
  }

  /** The failures that lead to each effect. */
  private static Map<Effect, List<String>> conditions(ReviewedStore store) {
    return isUnknown(store)
        ? Map.of()
        : store.scenarios().stream()
            .collect(
                Collectors.groupingBy(
                    fault -> effect(store, fault),
                    LinkedHashMap::new,
                    Collectors.mapping(FaultDescription::condition, Collectors.toList())));
  }

  private Group group(List<ReviewedStore> alike, Map<Effect, List<String>> conditions) {
    List<Row> rows = new ArrayList<>();
    conditions.forEach(
        (effect, failures) ->
            rows.add(
                new Row(
                    SharedPhrases.capitalized(SharedPhrases.alternatives(failures)),
                    SharedPhrases.capitalized(effect.effect()) + ".",
                    effect.recovery(),
                    reasons(alike, effect))));
    return new Group(
        names(alike),
        alike.stream().map(store -> ComponentProfile.ofStore(review, store, up)).toList(),
        rows);
  }

  /** The profile of a store gives its size, so no row repeats that. */
  private List<Reason> reasons(List<ReviewedStore> alike, Effect effect) {
    Map<String, Map<String, FailureOutcome>> byClause = new LinkedHashMap<>();
    for (ReviewedStore store : alike) {
      for (FaultDescription fault : store.scenarios()) {
        if (effect(store, fault).equals(effect)) {
          for (String clause : fault.outcome().reasonsBesidesSize()) {
            byClause
                .computeIfAbsent(clause, unused -> new LinkedHashMap<>())
                .putIfAbsent(store.id(), fault.outcome());
          }
        }
      }
    }
    Map<Set<String>, Reason> reasons = new LinkedHashMap<>();
    byClause.forEach(
        (clause, outcomes) -> {
          List<String> having = List.copyOf(outcomes.keySet());
          List<SourceLocation> evidence =
              having.size() == 1 ? outcomes.values().iterator().next().evidence() : List.of();
          reasons.merge(
              outcomes.keySet(),
              new Reason(
                  having.size() == alike.size() ? "" : SharedPhrases.some(having, NAMES_SHOWN),
                  clause,
                  EvidenceLink.first(evidence, up)),
              (one, more) -> new Reason(one.stores(), one.text() + "; " + more.text(), one.at()));
        });
    return reasons.values().stream()
        .sorted(Comparator.comparing(reason -> !reason.stores().isEmpty()))
        .toList();
  }

  private static String names(Collection<ReviewedStore> stores) {
    return SharedPhrases.some(stores.stream().map(ReviewedStore::id).toList(), NAMES_SHOWN);
  }

  /** What holds for all stores that Compose runs; empty if it runs none. */
  String oneHost() {
    List<ReviewedStore> onHost = covered().filter(it -> it.analysis().isOnOneHost()).toList();
    return onHost.isEmpty()
        ? ""
        : "Compose runs "
            + names(onHost)
            + " on one host. Losing that host stops "
            + (onHost.size() == 1 ? "it" : "all of them")
            + ", and loses the data on its disks unless a backup exists elsewhere.";
  }

  /** The stores that hold no data of the application, and so are in no group. */
  List<String> omitted() {
    return stores.stream().filter(store -> !isCovered(store)).map(ReviewedStore::id).toList();
  }

  /** What a partition does to each store that has replicas. */
  Table partitions() {
    Table table = Table.of("store", "if the network splits", "recovery", "why");
    for (ReviewedStore store : covered().toList()) {
      FaultDescription.of(store.analysis(), Fault.PARTITION)
          .ifPresent(
              it ->
                  table.row(
                      Table.Cell.linked(
                          store.id(), EvidenceLink.first(it.outcome().evidence(), up)),
                      it.effect(),
                      RecoveryDescription.of(store.analysis(), it.outcome()),
                      it.outcome().because()));
    }
    return table;
  }
}
