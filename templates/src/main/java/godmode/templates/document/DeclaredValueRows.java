package godmode.templates.document;

import godmode.core.design.DecisionOrigin;
import godmode.core.design.DeclaredValues;
import godmode.core.review.Review;
import godmode.templates.document.Table.Cell;
import java.util.ArrayList;
import java.util.List;

/** Tables of what people declared, field by field; what nobody declared has no row. */
final class DeclaredValueRows {
  private final DeclaredValues declared;
  private final String up;

  DeclaredValueRows(Review review, String up) {
    this.declared = review.declared();
    this.up = up;
  }

  private void field(Table table, String name, String path) {
    declared
        .at(path)
        .filter(said -> !said.text().isBlank())
        .ifPresent(
            said ->
                table.row(
                    Cell.linked(
                        name, EvidenceLink.first(EvidenceLink.places(List.of(said.origin())), up)),
                    said.text(),
                    DecisionOrigin.of(declared, path).words()));
  }

  /** What happens before, during and after a partition. */
  Table plan() {
    Table table = Table.of("phase", "plan", "source");
    field(table, "detection", "partition-plan.detection");
    field(table, "during the partition", "partition-plan.during");
    field(table, "when it heals", "partition-plan.healing");
    field(table, "reconciliation", "partition-plan.after");
    return table;
  }

  /** How much the system has to carry. */
  Table load() {
    Table table = Table.of("load", "value", "source");
    field(table, "reads per second at peak", "load.peak-reads");
    field(table, "writes per second at peak", "load.peak-writes");
    field(table, "typical item", "load.item-size");
    field(table, "all data", "system.volume");
    field(table, "growth", "system.growth");
    return table;
  }

  /** The experiments that are planned. */
  Table experiments() {
    Table table = Table.of("experiment", "duration", "observe", "expected result", "command");
    for (String key : declared.keys("experiments")) {
      String path = "experiments." + key + ".";
      List<String> name = new ArrayList<>();
      declared.text(path + "name").ifPresent(name::add);
      declared.text(path + "target").map(target -> "(" + target + ")").ifPresent(name::add);
      table.row(
          Cell.linked(
              String.join(" ", name),
              EvidenceLink.first(
                  declared.at(path + "name").stream()
                      .flatMap(said -> said.origin().place().stream())
                      .toList(),
                  up)),
          said(path + "duration"),
          said(path + "observe"),
          said(path + "must-hold"),
          said(path + "command"));
    }
    return table;
  }

  private String said(String path) {
    return declared.text(path).orElse("");
  }
}
