package godmode.core.judgment.review;

import godmode.core.assembly.design.Cluster;
import godmode.core.assembly.design.DeclaredValues;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.design.Service;
import godmode.core.assembly.evidence.Component;
import godmode.core.assembly.evidence.DetectedWiring;
import godmode.core.assembly.evidence.Environment;
import godmode.core.assembly.evidence.Handler;
import godmode.core.assembly.evidence.SourceFileKind;
import godmode.core.assembly.evidence.Topology;
import godmode.core.assembly.evidence.UnreadInput;
import godmode.core.facts.fact.Attribute;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.fact.Fact;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.ComponentType;
import godmode.core.facts.vocabulary.Orchestrator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a review covers the system. The verdict {@code SOUND} needs that. These are the
 * relevant parts, outside of development and test environments:
 *
 * <ul>
 *   <li>of each store, broker and coordinator: the product, the number of members, whether its data
 *       is persistent, on which nodes its members run if there are several, and its settings for
 *       replication, durability and failover. Each was read, or has a known default.
 *   <li>of each service that is built here: its source code.
 *   <li>every file that describes the system.
 * </ul>
 */
final class ReviewCoverage {
  private final Topology topology;

  /** The services whose handlers were read, even if the rest of their code was not. */
  private final Set<String> handlerOwners = new HashSet<>();

  /** The unchecked parts, by their subject and aspect, so that each is listed once. */
  private final Map<String, UncheckedPart> gaps = new LinkedHashMap<>();

  private ReviewCoverage(Topology topology) {
    this.topology = topology;
    for (DetectedWiring detected : topology.wiring()) {
      if (detected.wiring() instanceof Handler handler) {
        handlerOwners.add(handler.owner());
      }
    }
  }

  /** The relevant parts that were not checked, each once. */
  static List<UncheckedPart> gaps(
      Topology topology, List<Design> designs, List<UndecidedRuleResult> undecided) {
    ReviewCoverage coverage = new ReviewCoverage(topology);
    for (Design design : designs) {
      // The commands give the values that a superseded deployment lacks, unless --env leaves them
      // out.
      boolean isSuperseded =
          topology.isSuperseded(
              design.environment(), designs.stream().map(Design::environment).toList());
      if (!design.environment().isForDevelopment() && !isSuperseded) {
        design.clusters().stream()
            // A store that holds only logs, metrics or traces keeps no data of the application.
            .filter(cluster -> !design.isObservabilityStore(cluster))
            .forEach(cluster -> coverage.checkCluster(cluster, design.environment()));
        design.services().forEach(coverage::checkCode);
        undecided.forEach(row -> coverage.checkUndecided(row, design));
      }
    }
    coverage.checkSystem(designs);
    topology.unread().stream()
        // A detail, such as an unset value, cannot hide a component.
        .filter(unread -> !unread.isDetail())
        .forEach(coverage::addUnreadFile);
    return List.copyOf(coverage.gaps.values());
  }

  /**
   * The unchecked parts that no person has marked as reviewed. If there are none and no checklist
   * item applies either, the system as a whole is unchecked.
   */
  static List<UncheckedPart> gaps(
      Topology topology,
      List<Design> designs,
      List<UndecidedRuleResult> undecided,
      List<ChecklistRow> checklist,
      DeclaredValues declared) {
    // The record lists the components and files that a person has checked instead.
    List<String> reviewed = declared.list(UncheckedPart.REVIEWED);
    List<UncheckedPart> gaps =
        gaps(topology, designs, undecided).stream()
            .filter(it -> it.name().filter(reviewed::contains).isEmpty())
            .toList();
    return gaps.isEmpty()
            && checklist.stream()
                .allMatch(row -> row.status() == ChecklistRow.Status.NOT_APPLICABLE)
        ? List.of(
            new UncheckedPart(
                /* subject= */ "",
                "system",
                "no rule covers the components that were found; only their outages were computed",
                "If it keeps no state, say what its functions must survive with 'godmode distributed --cap'. Otherwise review the folder that holds the deployment files of its stores.",
                Optional.empty()))
        : gaps;
  }

  private void checkCluster(Cluster cluster, Environment environment) {
    if (cluster.fact(Attributes.ORCHESTRATOR).value().equals(Optional.of(Orchestrator.MANAGED))) {
      return; // the provider stores the data and places the members
    }
    if (cluster.technology().isEmpty()) {
      add(
          cluster.id(),
          "settings",
          "godmode does not know this product",
          "Check its replication and durability settings yourself.",
          Optional.empty());
    }
    requireKnown(cluster, Attributes.MEMBERS);
    // A known kind of storage already tells whether the data is persistent.
    if (keepsData(cluster) && cluster.fact(Attributes.STORAGE).value().isEmpty()) {
      requireKnown(cluster, Attributes.PERSISTENT);
    }
    boolean hasSeveralMembers =
        cluster.fact(Attributes.MEMBERS).value().filter(n -> n > 1).isPresent();
    // Only on Kubernetes do the files decide on which nodes the members run.
    if (hasSeveralMembers && isOnKubernetes(cluster, environment)) {
      requireKnown(cluster, Attributes.NODE_SPREAD);
    }
    // The value names the store's settings for replication, durability or failover that no rule
    // covers.
    Fact<String> settings = cluster.fact(Attributes.UNCHECKED_SETTINGS);
    settings
        .value()
        .ifPresent(
            names ->
                add(
                    cluster.id(),
                    "settings",
                    "no rule covers " + names,
                    "Compare them with the documentation of " + cluster.product() + ".",
                    settings.firstPlace()));
  }

  /** A cache can be refilled and a search index rebuilt. */
  private static boolean keepsData(Cluster cluster) {
    return cluster.type().keepsState()
        && cluster.type() != ComponentType.CACHE
        && cluster.type() != ComponentType.SEARCH;
  }

  private boolean isOnKubernetes(Cluster cluster, Environment environment) {
    return topology
        .of(environment)
        .component(cluster.id())
        .map(Component::platforms)
        .map(platforms -> platforms.getOrDefault(environment.base(), List.of()))
        // CLUSTER is the kind of Kubernetes manifests, charts and overlays.
        .filter(platforms -> platforms.contains(SourceFileKind.CLUSTER))
        .isPresent();
  }

  /** Records a gap if an attribute is unknown. A disputed value was read, so it is no gap. */
  private void requireKnown(Cluster cluster, Attribute<?> attribute) {
    cluster
        .fact(attribute)
        // Only the last branch acts; the boolean results are unused.
        .match(
            known -> true,
            disputed -> true,
            unknown -> {
              addMissing(new MissingFact(cluster.id(), attribute, unknown.why()));
              return false;
            });
  }

  /** A rule about a store that lacked a fact has not judged the store. */
  private void checkUndecided(UndecidedRuleResult undecided, Design design) {
    if (undecided.environments().contains(design.environment())) {
      undecided.missing().stream()
          // A missing decision is reported as an open question instead.
          .filter(gap -> !gap.attribute().isDecision())
          // Only facts about stores count as relevant parts.
          .filter(gap -> design.cluster(gap.owner()).isPresent())
          .forEach(this::addMissing);
    }
  }

  private void addMissing(MissingFact gap) {
    // The key has an asterisk for the component, as in data.*.reads. It is empty if the design
    // record cannot hold the attribute.
    String recordKey = gap.attribute().record().replace("*", gap.owner());
    add(
        gap.owner(),
        label(gap.attribute()),
        gap.why(),
        recordKey.isEmpty()
            ? "Check it yourself, or add it to the files."
            : "Add it to the files, or declare " + recordKey + " in the design record.",
        Optional.empty());
  }

  private static String label(Attribute<?> attribute) {
    if (attribute.equals(Attributes.MEMBERS)) {
      return "number of members";
    }
    // One follows from the other, so they are one gap.
    if (attribute.equals(Attributes.PERSISTENT) || attribute.equals(Attributes.STORAGE)) {
      return "persistence";
    }
    if (attribute.equals(Attributes.NODE_SPREAD)) {
      return "placement on nodes";
    }
    // A setting's name has its product before a colon.
    return attribute.isSetting()
        ? attribute.name().substring(attribute.name().indexOf(':') + 1)
        : attribute.name().replace('-', ' ');
  }

  /** If nothing was recognized, nothing was checked. */
  private void checkSystem(List<Design> designs) {
    if (designs.stream().allMatch(ReviewCoverage::isEmpty)) {
      add(
          /* subject= */ "",
          "system",
          "no service, store or broker was recognized",
          "Review the folder that holds the deployment files and the source code.",
          Optional.empty());
    }
  }

  /** Whether a design has no store, no traced code and no application of the repository's own. */
  private static boolean isEmpty(Design design) {
    return design.clusters().isEmpty()
        && design.flows().isEmpty()
        && design.services().stream().noneMatch(service -> service.type() == ComponentType.SERVICE);
  }

  private void checkCode(Service service) {
    Fact<String> unanalyzedLanguage = service.fact(Attributes.UNANALYZED_CODE);
    unanalyzedLanguage
        .value()
        .ifPresent(
            language ->
                add(
                    service.id(),
                    "source code",
                    handlerOwners.contains(service.id())
                        ? "only the calls and messages of its " + language + " code were checked"
                        : "its " + language + " code was not analyzed",
                    "Review its timeouts, retries and scheduled jobs yourself.",
                    unanalyzedLanguage.firstPlace()));
  }

  private void addUnreadFile(UnreadInput unread) {
    add(
        /* subject= */ "",
        unread.at().toString(),
        unread.why(),
        /* action= */ "",
        Optional.of(unread.at()));
  }

  private void add(
      String subject, String what, String why, String action, Optional<SourceLocation> at) {
    gaps.putIfAbsent(subject + " " + what, new UncheckedPart(subject, what, why, action, at));
  }
}
