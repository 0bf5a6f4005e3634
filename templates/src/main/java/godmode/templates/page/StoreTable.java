package godmode.templates.page;

import godmode.core.failure.Fault;
import godmode.core.failure.FaultWords;
import godmode.core.failure.StoreAnalysis;
import godmode.core.wording.FaultDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What happens to the stores that no function is known to need. Equal rows are folded. */
final class StoreTable {
  private final PageContext page;

  StoreTable(PageContext page) {
    this.page = page;
  }

  /** Those with a known outcome. */
  List<StoreAnalysis> stores() {
    return page.stores().stream()
        .filter(it -> !page.isNeeded(it.component()))
        .filter(it -> cell(it, Fault.MEMBER).isPresent())
        .toList();
  }

  PageTable table(int rowsMax) {
    boolean hasZones = page.analysis().faults().contains(Fault.ZONE) && !page.isOnOneHost();
    List<Fault> faults =
        Stream.of(Fault.MEMBER, Fault.ZONE, Fault.PARTITION)
            .filter(it -> it != Fault.ZONE || hasZones)
            .filter(it -> stores().stream().anyMatch(store -> cell(store, it).isPresent()))
            .toList();
    Map<List<Optional<String>>, List<StoreAnalysis>> alike = new LinkedHashMap<>();
    for (StoreAnalysis store : stores()) {
      alike
          .computeIfAbsent(
              faults.stream().map(it -> cell(store, it).map(Statement::markdown)).toList(),
              unused -> new ArrayList<>())
          .add(store);
    }
    return new PageTable(
        "store",
        faults.stream().map(it -> "if " + FaultWords.of(it).title()).toList(),
        alike.values().stream().limit(rowsMax).map(group -> row(group, faults)).toList());
  }

  private List<Optional<Statement>> row(List<StoreAnalysis> group, List<Fault> faults) {
    StoreAnalysis first = group.get(0);
    Statement names =
        page.about(first.outcome(Fault.MEMBER).orElseThrow(), page.definition(first.component()))
            .names(group.stream().map(StoreAnalysis::component).toList())
            .cell();
    return Stream.concat(Stream.of(Optional.of(names)), faults.stream().map(it -> cell(first, it)))
        .toList();
  }

  private Optional<Statement> cell(StoreAnalysis store, Fault fault) {
    return FaultDescription.of(store, fault)
        .filter(it -> !it.isUnknown())
        .map(
            it ->
                page.about(it.outcome(), it.outcome().evidence(), store.component())
                    .text(it.effect())
                    .cell());
  }
}
