package godmode.core.evidence;

import godmode.core.evidence.FactCollector.Statement;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.InferenceLevel;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.SpreadConstraint;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Combines the facts of the parts of a cluster. Parts may differ in storage, placement and budget
 * without contradicting each other: the weakest decides, and parts that only vote have facts of
 * their own.
 */
final class ClusterFactMerger {
  private static final Set<Attribute<?>> OF_PLATFORM =
      Set.of(
          Attributes.STORAGE,
          Attributes.NODE_SPREAD,
          Attributes.ZONE_SPREAD,
          Attributes.MIN_AVAILABLE,
          Attributes.MAX_UNAVAILABLE,
          Attributes.STOPPED_PER_UPDATE,
          Attributes.MEMBERS_PER_NODE,
          Attributes.ZONES);

  private final FactCollector facts = new FactCollector();

  private ClusterFactMerger() {}

  /** The statements about the whole, except for its number of members. */
  static FactCollector of(ComponentDraft cluster) {
    ClusterFactMerger whole = new ClusterFactMerger();
    List<ComponentDraft> data = cluster.dataParts();
    for (ComponentDraft part : cluster.parts()) {
      FactCollector own = part.statements().without(Attributes.JOINED);
      boolean votes = part.role().filter(NonDataMemberRole.VOTER::equals).isPresent();
      whole.facts.addAll(data.contains(part) ? own : own.mapped(name -> withoutData(name, votes)));
      for (Evidence seen : part.seen(ExistenceEvidenceKind.DEPLOYED)) {
        whole.facts.add(
            part.key().name(), seen, ObservedValue.stated(Attributes.JOINED, true, seen.at()));
      }
    }
    whole.combine();
    return whole.facts;
  }

  private static Optional<Attribute<?>> withoutData(Attribute<?> name, boolean votes) {
    if (!OF_PLATFORM.contains(name)) {
      return Optional.of(name);
    }
    return votes ? Optional.of(name.ofVoters()) : Optional.empty();
  }

  private void combine() {
    for (Attribute<SpreadConstraint> spread :
        List.of(Attributes.NODE_SPREAD, Attributes.ZONE_SPREAD)) {
      weakest(spread, Comparator.naturalOrder());
      weakest(spread.ofVoters(), Comparator.naturalOrder());
    }
    for (Attribute<Integer> budget :
        List.of(Attributes.MIN_AVAILABLE, Attributes.MAX_UNAVAILABLE)) {
      sum(budget);
      sum(budget.ofVoters());
    }
    weakest(Attributes.STOPPED_PER_UPDATE, Comparator.reverseOrder());
    weakest(Attributes.SHUTDOWN_GRACE, Comparator.naturalOrder());
    weakest(Attributes.RESTARTS, Comparator.naturalOrder());
    weakest(Attributes.STORAGE.ofVoters(), Comparator.naturalOrder());
    facts.byPart(Attributes.STORAGE).forEach(this::storage);
  }

  private <T> void weakest(Attribute<T> attribute, Comparator<T> order) {
    facts.byPart(attribute).forEach(parts -> weakest(attribute, parts, order));
  }

  private <T> void weakest(Attribute<T> attribute, List<Statement> parts, Comparator<T> order) {
    if (parts.stream().map(part -> value(attribute, part)).distinct().count() > 1) {
      Statement weakest =
          Collections.min(parts, Comparator.comparing(part -> value(attribute, part), order));
      facts.replace(weakest, weakest.value());
    }
  }

  /** Budgets of different parts add up; one that selects several parts counts once. */
  private void sum(Attribute<Integer> limit) {
    for (List<Statement> parts : facts.byPart(limit)) {
      Map<SourceLocation, Integer> budgets = new HashMap<>();
      parts.forEach(part -> budgets.merge(part.value().at(), value(limit, part), Integer::sum));
      for (Statement part : parts) {
        if (part.value().directness() == InferenceLevel.STATED) {
          budgets.put(part.value().at(), value(limit, part));
        }
      }
      int sum = budgets.values().stream().mapToInt(Integer::intValue).sum();
      ObservedValue<?> first = parts.get(0).value();
      facts.replace(parts.get(0), new ObservedValue<>(limit, sum, first.at(), first.directness()));
    }
  }

  /** Where only some parts have volumes, the cluster has their storage and counts the others. */
  private void storage(List<Statement> parts) {
    Map<Boolean, List<Statement>> durable =
        parts.stream()
            .collect(
                Collectors.groupingBy(part -> value(Attributes.STORAGE, part).survivesRestart()));
    List<Statement> deciding = durable.getOrDefault(true, parts);
    if (durable.size() == 1) {
      weakest(Attributes.STORAGE, parts, Comparator.naturalOrder());
      if (durable.containsKey(true) && parts.size() > 1) {
        facts.replace(
            parts.get(0),
            ObservedValue.stated(Attributes.VOLATILE_MEMBERS, 0, parts.get(0).value().at()));
      }
      return;
    }
    Statement weakest =
        Collections.min(deciding, Comparator.comparing(part -> value(Attributes.STORAGE, part)));
    facts.replace(weakest, weakest.value());
    List<Statement> volatileParts = durable.getOrDefault(false, List.of());
    Statement first = volatileParts.get(0);
    int members = volatileParts.stream().mapToInt(this::members).sum();
    facts.replace(
        first,
        new ObservedValue<>(
            Attributes.VOLATILE_MEMBERS, members, first.value().at(), first.value().directness()));
  }

  private int members(Statement part) {
    return facts.byPart(Attributes.MEMBERS).stream()
        .flatMap(List::stream)
        .filter(count -> count.source().equals(part.source()) && count.about().equals(part.about()))
        .mapToInt(count -> value(Attributes.MEMBERS, count))
        .findFirst()
        .orElse(1);
  }

  private static <T> T value(Attribute<T> attribute, Statement statement) {
    return attribute.type().cast(statement.value().value());
  }
}
