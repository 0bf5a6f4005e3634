package godmode.templates.page;

import godmode.core.function.ComponentNeed;
import godmode.core.function.FunctionBehavior;
import godmode.core.function.TradeOff;
import godmode.core.function.UserFunction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The CAP and PACELC choice of each function. */
final class TradeOffTable {
  private final PageContext page;

  TradeOffTable(PageContext page) {
    this.page = page;
  }

  PageTable table() {
    Map<List<String>, List<FunctionBehavior>> alike = new LinkedHashMap<>();
    page.functions().stream()
        .filter(it -> it.tradeOff().choice().isPresent())
        .forEach(
            it ->
                alike
                    .computeIfAbsent(
                        List.of(inPartition(it).markdown(), otherwise(it).markdown()),
                        unused -> new ArrayList<>())
                    .add(it));
    return new PageTable(
        "function",
        List.of("if it cannot reach what it needs", "otherwise"),
        alike.values().stream()
            .map(
                group ->
                    Stream.of(names(group), inPartition(group.get(0)), otherwise(group.get(0)))
                        .map(Optional::of)
                        .toList())
            .toList());
  }

  private Statement names(List<FunctionBehavior> group) {
    UserFunction first = group.get(0).function();
    return page.about(first, page.definition(first))
        .text(group.stream().map(FunctionBehavior::name).collect(Collectors.joining(", ")))
        .cell();
  }

  private Sentence about(FunctionBehavior function) {
    TradeOff choice = function.tradeOff();
    ComponentNeed need = (choice.awaited().isEmpty() ? choice.deferred() : choice.awaited()).get(0);
    return page.about(choice, need.step().evidence(), need.component());
  }

  private Statement inPartition(FunctionBehavior function) {
    TradeOff choice = function.tradeOff();
    Sentence cell = about(function);
    if (choice.awaited().isEmpty()) {
      ComponentNeed worst =
          Collections.max(choice.deferred(), Comparator.comparing(ComponentNeed::effect));
      return cell.text(
              switch (worst.effect()) {
                case DEGRADED -> "goes on without it (AP)";
                case LOST -> (isRequest(function) ? "answers, but " : "") + "can lose work (AP)";
                case LATE, STOPS ->
                    (isRequest(function) ? "answers, and " : "") + "catches up later (AP)";
              })
          .cell();
    }
    cell.text(choice.isCertain() ? "fails (CP)" : "probably fails (CP)");
    if (!choice.divergent().isEmpty()) {
      cell.text(", but ").names(choice.divergent()).text(" can accept conflicting writes (AP)");
    }
    return cell.cell();
  }

  private static boolean isRequest(FunctionBehavior function) {
    return !function.function().isBackgroundWork();
  }

  private Statement otherwise(FunctionBehavior function) {
    TradeOff choice = function.tradeOff();
    Sentence cell = about(function);
    if (choice.awaited().isEmpty()) {
      cell.text(
          isRequest(function)
              ? "answers without waiting for all of it (EL)"
              : "runs in the background (EL)");
    } else {
      List<String> awaited =
          choice.awaited().stream()
              .filter(it -> it.certain() == choice.isCertain())
              .map(ComponentNeed::component)
              .toList();
      cell.text(choice.isCertain() ? "waits for " : "may wait for ").names(awaited);
      if (choice.lagging().isEmpty()) {
        cell.text(" (EC)");
      } else {
        cell.text(", but not for the replicas of ").names(choice.lagging()).text(" (EL)");
      }
    }
    return cell.text(function.repeats().isEmpty() ? "" : "; a message can arrive twice").cell();
  }
}
