package godmode.detectors.deploy.kubernetes;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.SpreadConstraint;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines how the pods of one specification are spread over nodes and zones.
 *
 * <p>Anti-affinity and spread constraints count only if they select the pods themselves. The levels
 * are:
 *
 * <ul>
 *   <li>{@code one-each}: required anti-affinity, so no node or zone has two pods
 *   <li>{@code even}: an enforced spread constraint with a skew of 1; over nodes it needs {@code
 *       minDomains} of at least 3, because absent nodes are not counted
 *   <li>{@code existing}: the same over the existing nodes, even if there are only two
 *   <li>{@code preferred}: best effort by the scheduler
 *   <li>{@code none}: not configured
 * </ul>
 */
final class PodPlacement {
  private static final Set<String> NODE = Set.of("kubernetes.io/hostname");
  private static final Set<String> ZONE =
      Set.of("topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone");
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

  /** With members on so many nodes, no node has a majority of them. */
  private static final int NODES_MIN = 3;

  private final ConfigNode spec;
  private final Optional<Map<String, String>> labels;
  private final SourceLocation at;

  private PodPlacement(ConfigNode spec, Optional<Map<String, String>> labels, SourceLocation at) {
    this.spec = spec;
    this.labels = labels;
    this.at = at;
  }

  /**
   * Reads a pod specification.
   *
   * @param labels of its pods; empty if an operator adds unknown labels, in which case every
   *     selector is assumed to match
   * @param at the location to cite if nothing is configured
   */
  static PodPlacement of(ConfigNode spec, Optional<Map<String, String>> labels, SourceLocation at) {
    return new PodPlacement(spec, labels, at);
  }

  /** Reads an {@code affinity} that stands alone, for pods whose labels are unknown. */
  static PodPlacement ofAffinity(ConfigNode affinity) {
    SourceLocation at = affinity.place();
    return of(
        ConfigNode.mapping(at, List.of(new ConfigNode.Entry("affinity", at, affinity))),
        Optional.empty(),
        at);
  }

  /** How the pods are kept apart on nodes and in zones, and in how many zones they may be. */
  List<ObservedValue<?>> observedValues() {
    List<ObservedValue<?>> observed = new ArrayList<>();
    observed.add(apart(Attributes.NODE_SPREAD, NODE));
    observed.add(apart(Attributes.ZONE_SPREAD, ZONE));
    zones().ifPresent(observed::add);
    return observed;
  }

  /** What required anti-affinity on a key says; empty for keys of neither nodes nor zones. */
  static Optional<ObservedValue<?>> keptApartBy(String key, SourceLocation at) {
    if (NODE.contains(key)) {
      return Optional.of(
          ObservedValue.stated(Attributes.NODE_SPREAD, SpreadConstraint.ONE_EACH, at));
    }
    if (ZONE.contains(key)) {
      return Optional.of(
          ObservedValue.stated(Attributes.ZONE_SPREAD, SpreadConstraint.ONE_EACH, at));
    }
    return key.equals("none")
        ? Optional.of(ObservedValue.stated(Attributes.NODE_SPREAD, SpreadConstraint.NONE, at))
        : Optional.empty();
  }

  /** Only the configured values; the rest is up to whatever creates the pods. */
  List<ObservedValue<?>> written() {
    return observedValues().stream()
        .filter(observed -> observed.value() != SpreadConstraint.NONE)
        .toList();
  }

  private record Found(SpreadConstraint strength, SourceLocation at) {}

  private ObservedValue<SpreadConstraint> apart(
      Attribute<SpreadConstraint> attribute, Set<String> keys) {
    List<Found> found = new ArrayList<>();
    for (ConfigNode term : items("affinity.podAntiAffinity." + REQUIRED)) {
      add(SpreadConstraint.ONE_EACH, term, keys, found);
    }
    for (ConfigNode weighted : items("affinity.podAntiAffinity." + PREFERRED)) {
      weighted
          .at("podAffinityTerm")
          .ifPresent(term -> add(SpreadConstraint.PREFERRED, term, keys, found));
    }
    for (ConfigNode constraint : items("topologySpreadConstraints")) {
      SpreadConstraint strength = strength(constraint);
      boolean isFixed =
          keys != NODE
              || constraint
                  .at("minDomains")
                  .flatMap(ConfigNode::number)
                  .filter(n -> n >= NODES_MIN)
                  .isPresent();
      add(
          strength == SpreadConstraint.EVEN && !isFixed ? SpreadConstraint.EXISTING : strength,
          constraint,
          keys,
          found);
    }
    return found.stream()
        .max(Comparator.comparing(Found::strength))
        .map(one -> ObservedValue.stated(attribute, one.strength(), one.at()))
        .orElseGet(() -> ObservedValue.byDefault(attribute, SpreadConstraint.NONE, at));
  }

  /** "DoNotSchedule" is the default, and a larger skew enforces little. */
  private static SpreadConstraint strength(ConfigNode constraint) {
    boolean enforced =
        constraint.text("whenUnsatisfiable").orElse("DoNotSchedule").equals("DoNotSchedule");
    boolean tight = constraint.at("maxSkew").flatMap(ConfigNode::number).orElse(1L) == 1;
    return enforced && tight ? SpreadConstraint.EVEN : SpreadConstraint.PREFERRED;
  }

  private void add(SpreadConstraint strength, ConfigNode term, Set<String> keys, List<Found> into) {
    Optional<ConfigNode> key = term.at("topologyKey");
    boolean ours =
        term.at("labelSelector")
            .filter(selector -> labels.map(of -> LabelSelector.picks(selector, of)).orElse(true))
            .isPresent();
    boolean there = key.flatMap(ConfigNode::text).filter(keys::contains).isPresent();
    if (there && ours) {
      into.add(new Found(strength, key.get().place()));
    }
  }

  private Optional<ObservedValue<Integer>> zones() {
    Set<String> named = new TreeSet<>();
    Optional<SourceLocation> first = Optional.empty();
    for (ConfigNode.Entry label :
        spec.at("nodeSelector").map(ConfigNode::entries).orElse(List.of())) {
      if (ZONE.contains(label.key())) {
        return Optional.of(ObservedValue.stated(Attributes.ZONES, 1, label.value().place()));
      }
    }
    for (ConfigNode term : items("affinity.nodeAffinity." + REQUIRED + ".nodeSelectorTerms")) {
      Optional<ConfigNode> inZones =
          term.at("matchExpressions").map(ConfigNode::items).orElse(List.of()).stream()
              .filter(e -> e.text("key").filter(ZONE::contains).isPresent())
              .filter(e -> e.text("operator").filter("In"::equals).isPresent())
              .flatMap(e -> e.at("values").stream())
              .findFirst();
      if (inZones.isEmpty()) {
        return minimum(); // terms are alternatives: one without a zone allows every zone
      }
      inZones.get().items().forEach(zone -> zone.text().ifPresent(named::add));
      first = first.or(() -> inZones.map(ConfigNode::place));
    }
    return first.isPresent()
        ? first.map(place -> ObservedValue.stated(Attributes.ZONES, named.size(), place))
        : minimum();
  }

  /** An enforced spread with {@code minDomains} schedules nothing in fewer zones. */
  private Optional<ObservedValue<Integer>> minimum() {
    for (ConfigNode constraint : items("topologySpreadConstraints")) {
      boolean zones = constraint.text("topologyKey").filter(ZONE::contains).isPresent();
      Optional<ConfigNode> least = constraint.at("minDomains");
      Optional<Long> number = least.flatMap(ConfigNode::number).filter(n -> n > 0 && n < 100);
      if (zones && number.isPresent() && strength(constraint) == SpreadConstraint.EVEN) {
        return Optional.of(
            ObservedValue.stated(Attributes.ZONES, number.get().intValue(), least.get().place()));
      }
    }
    return Optional.empty();
  }

  private List<ConfigNode> items(String path) {
    return spec.get(path).map(ConfigNode::items).orElse(List.of());
  }
}
