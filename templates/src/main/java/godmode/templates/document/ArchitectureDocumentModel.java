package godmode.templates.document;

import godmode.core.catalog.Technology;
import godmode.core.design.Cluster;
import godmode.core.design.DecisionOrigin;
import godmode.core.evidence.ArchitectureStyle;
import godmode.core.evidence.Component;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Topology;
import godmode.core.fact.Attributes;
import godmode.core.review.Review;
import godmode.templates.RequirementRow;
import godmode.templates.diagram.ContainerView;
import godmode.templates.document.Table.Cell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the architecture document prints. Text is as it was read and is escaped by the template.
 *
 * @param about what the system does, and what is asked of it
 * @param picture its components; of a large system, its parts
 * @param parts a picture of each part of a large system; none for others
 * @param unread how many places could not be analyzed
 */
public record ArchitectureDocumentModel(
    DocumentInputs.Heading head,
    List<About> about,
    List<RequirementLine> needs,
    ContainerView.Diagram picture,
    List<ContainerView.Diagram> parts,
    Table decisions,
    Table failures,
    Table components,
    int unread,
    DocumentInputs.Concerns concerns) {

  /** Something to know about the system as a whole. */
  public record About(String name, String text) {}

  static ArchitectureDocumentModel of(DocumentInputs from) {
    Review review = from.review();
    Topology topology = review.topology();
    List<ContainerView.Diagram> pictures = ContainerView.of(topology);
    return new ArchitectureDocumentModel(
        from.heading(),
        about(review),
        RequirementRow.of(review).stream().map(row -> RequirementLine.of(row, from.up())).toList(),
        pictures.get(0),
        pictures.subList(1, pictures.size()),
        decisions(from),
        new FailureRows(review, from.up()).table(),
        components(from),
        topology.unread().size(),
        from.concerns());
  }

  private static List<About> about(Review review) {
    ArchitectureStyle kind = review.topology().classification();
    About structure =
        new About(
            "Structure",
            (kind.kind().equals("unknown") ? "" : kind.kind().replace('-', ' ') + ": ")
                + kind.because());
    return Stream.of(purpose(review), Optional.of(structure), needs(review))
        .flatMap(Optional::stream)
        .toList();
  }

  /** What people said about the system as a whole. */
  static List<About> context(Review review) {
    return Stream.of(purpose(review), needs(review)).flatMap(Optional::stream).toList();
  }

  private static Optional<About> purpose(Review review) {
    return review.declared().text("system.purpose").map(text -> new About("Purpose", text));
  }

  private static Optional<About> needs(Review review) {
    return Optional.of(String.join(", ", requirements(review)))
        .filter(text -> !text.isEmpty())
        .map(text -> new About("Targets", text));
  }

  private static List<String> requirements(Review review) {
    List<String> needs = new ArrayList<>();
    said(review, "topology", "%s").map(text -> text.replace('-', ' ')).ifPresent(needs::add);
    said(review, "availability", "%s availability").ifPresent(needs::add);
    said(review, "partition-tolerance", "%s")
        .map(
            text ->
                text.equals("must-survive")
                    ? "must tolerate network partitions"
                    : "runs in one data center")
        .ifPresent(needs::add);
    said(review, "latency.p50", "p50 latency %s").ifPresent(needs::add);
    said(review, "latency.p99", "p99 latency %s").ifPresent(needs::add);
    said(review, "volume", "%s of data").ifPresent(needs::add);
    said(review, "growth", "growth %s").ifPresent(needs::add);
    said(review, "read-write-ratio", "%s reads to writes").ifPresent(needs::add);
    return needs;
  }

  private static Optional<String> said(Review review, String field, String phrase) {
    return review
        .declared()
        .text("system." + field)
        .filter(
            text ->
                !text.isBlank()
                    && DecisionOrigin.of(review.declared(), "system." + field)
                        != DecisionOrigin.PROPOSAL)
        .map(text -> phrase.replace("%s", text));
  }

  private static Table decisions(DocumentInputs from) {
    Table table = Table.of("topic", "decision", "reason");
    Decisions.of(from.review(), from.up()).stream()
        .filter(it -> it.isMade() && !it.isUntouched())
        .forEach(it -> table.row(Cell.linked(it.title(), it.at()), it.chosen(), it.because()));
    return table;
  }

  private static Table components(DocumentInputs from) {
    Table table = Table.of("component", "type", "technology", "instances", "only in");
    for (Component component : from.review().topology().components()) {
      if (component.type() != ComponentType.USER) {
        table.row(
            Cell.linked(component.id(), EvidenceLink.of(component, from.up())),
            component.type().word().replace('-', ' '),
            technology(component, from.review()),
            instances(component),
            onlyIn(component, from.review()));
      }
    }
    return table;
  }

  private static String technology(Component component, Review review) {
    return TableCells.cluster(review, component.id())
        .flatMap(Cluster::technology)
        .map(Technology::name)
        .or(component::technology)
        .orElse("");
  }

  /** How many run; where environments differ, that of the first one and then the others. */
  private static String instances(Component component) {
    Map<Integer, List<Environment>> counts = new LinkedHashMap<>();
    for (Environment environment : component.environments()) {
      component
          .facts(environment)
          .get(Attributes.MEMBERS)
          .value()
          .ifPresent(n -> counts.computeIfAbsent(n, k -> new ArrayList<>()).add(environment));
    }
    List<String> each = new ArrayList<>();
    counts.forEach(
        (n, where) ->
            each.add(each.isEmpty() ? n.toString() : n + " in " + TableCells.words(where)));
    return String.join(", ", each);
  }

  /** Nothing where the first environment of the system has it. */
  private static String onlyIn(Component component, Review review) {
    return component.environments().contains(review.design().environment().base())
        ? ""
        : TableCells.words(component.environments());
  }
}
