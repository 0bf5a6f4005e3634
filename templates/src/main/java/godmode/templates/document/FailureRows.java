package godmode.templates.document;

import godmode.core.design.Cluster;
import godmode.core.design.DecisionOrigin;
import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.core.evidence.Component;
import godmode.core.evidence.ComponentType;
import godmode.core.fact.SourceLocation;
import godmode.core.review.Review;
import godmode.templates.document.Table.Cell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happens while a component is down, as people decided; nothing is made up. */
final class FailureRows {
  private final Review review;
  private final DeclaredValues declared;
  private final String up;

  FailureRows(Review review, String up) {
    this.review = review;
    this.declared = review.declared();
    this.up = up;
  }

  /** A row for each component of which something is decided; drafts that nobody read are none. */
  Table table() {
    CallerFallbackRows callers = new CallerFallbackRows(review);
    Table table =
        Table.of(
            "component",
            "while it is down",
            "detection and recovery",
            "tolerated downtime",
            "tolerated data loss");
    for (Component component : review.topology().components()) {
      String path = "failure-modes." + DesignRecordKey.key(component.id()) + ".";
      if (said(path + "reviewed").filter("skipped"::equals).isPresent()) {
        continue;
      }
      String impact =
          said(path + "impact")
              .orElseGet(
                  () ->
                      isChosen(DesignRecordKey.of("dependencies.*.when-down", component.id()))
                          ? callers.without(component.id())
                          : "");
      String recovery =
          Stream.of("detection", "recovery", "mitigation")
              .flatMap(field -> said(path + field).stream())
              .collect(Collectors.joining("; "));
      String back = said(path + "rto").or(() -> data(component, "rto")).orElse("");
      String lost = said(path + "rpo").or(() -> data(component, "rpo")).orElse("");
      if (component.type() != ComponentType.USER && !(impact + recovery + back + lost).isEmpty()) {
        table.row(
            Cell.linked(component.id(), at(component)),
            impact,
            recovery,
            back,
            lost.equals("0s") ? "none" : lost);
      }
    }
    return table;
  }

  private Optional<String> said(String path) {
    return declared.text(path).filter(text -> !text.isBlank());
  }

  private Optional<String> data(Component component, String field) {
    return TableCells.cluster(review, component.id())
        .map(Cluster::dataClass)
        .map(data -> DesignRecordKey.of("data.*." + field, data))
        .filter(this::isChosen)
        .flatMap(this::said);
  }

  private boolean isChosen(String path) {
    return DecisionOrigin.of(declared, path) != DecisionOrigin.PROPOSAL;
  }

  private List<EvidenceLink> at(Component component) {
    String key = DesignRecordKey.key(component.id());
    List<SourceLocation> places =
        Stream.of("failure-modes." + key, "dependencies." + key)
            .flatMap(path -> declared.keys(path).stream().map(field -> path + "." + field))
            .flatMap(path -> declared.at(path).stream())
            .flatMap(said -> said.origin().place().stream())
            .toList();
    return places.isEmpty() ? EvidenceLink.of(component, up) : EvidenceLink.first(places, up);
  }
}
