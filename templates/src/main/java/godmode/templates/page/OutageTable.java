package godmode.templates.page;

import godmode.core.failure.Fault;
import godmode.core.function.ComponentNeed;
import godmode.core.function.FunctionBehavior;
import godmode.core.function.UserFunction;
import godmode.core.impact.Impact;
import godmode.core.wording.ImpactWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what the outage of each component does to each function. Equal rows are folded. */
final class OutageTable {
  private final PageContext page;

  /** What a cell says, without its reasons. */
  private record Outcome(ComponentNeed.Effect effect, boolean certain, String extent) {
    static Outcome of(ComponentNeed need) {
      return new Outcome(need.effect(), need.certain(), extentOf(need));
    }
  }

  OutageTable(PageContext page) {
    this.page = page;
  }

  /** The components whose outage has the same effects, the most harmful group first. */
  List<List<String>> groups() {
    Map<List<Optional<Outcome>>, List<String>> alike = new LinkedHashMap<>();
    page.functions().stream()
        .flatMap(it -> it.needs().stream())
        .map(ComponentNeed::component)
        .distinct()
        .filter(id -> !page.isTelemetry(id))
        .forEach(id -> alike.computeIfAbsent(outcomes(id), unused -> new ArrayList<>()).add(id));
    return alike.values().stream()
        .sorted(Comparator.comparingInt(group -> -harm(group.get(0))))
        .toList();
  }

  private List<Optional<Outcome>> outcomes(String component) {
    return page.functions().stream().map(it -> it.need(component).map(Outcome::of)).toList();
  }

  private int harm(String component) {
    return outcomes(component).stream()
        .flatMap(Optional::stream)
        .mapToInt(
            it ->
                switch (it.effect()) {
                  case DEGRADED -> 1;
                  case LATE -> 2;
                  case LOST, STOPS -> it.certain() ? 8 : 4;
                })
        .sum();
  }

  PageTable table(int rowsMax) {
    List<List<Optional<Statement>>> rows = new ArrayList<>();
    groups().stream().limit(rowsMax).map(this::row).forEach(rows::add);
    Stream.of(Fault.NODE, Fault.ZONE)
        .filter(it -> page.analysis().faults().contains(it) && !page.isOnOneHost())
        .flatMap(it -> row(it).stream())
        .forEach(rows::add);
    return new PageTable(
        "when this is down", page.functions().stream().map(FunctionBehavior::name).toList(), rows);
  }

  private List<Optional<Statement>> row(List<String> group) {
    String first = group.get(0);
    ComponentNeed any =
        page.functions().stream().flatMap(it -> it.need(first).stream()).findFirst().orElseThrow();
    Statement names = page.about(any, page.definition(first)).names(group, "or").cell();
    return Stream.concat(
            Stream.of(Optional.of(names)),
            page.functions().stream()
                .map(
                    it ->
                        it.need(first)
                            .map(need -> cell(it.function(), need))
                            .or(() -> unknown(it, group))))
        .toList();
  }

  /** Where only settings are known, a missing connection is no evidence. */
  private Optional<Statement> unknown(FunctionBehavior function, List<String> components) {
    return function.isTraced() && Collections.disjoint(function.unclear(), components)
        ? Optional.empty()
        : Optional.of(page.about(function, page.definition(function.function())).text("?").cell());
  }

  /** A request has its answer before the work that it queues is late or lost. */
  private Statement cell(UserFunction function, ComponentNeed need) {
    Sentence cell = page.about(need, need.step().evidence(), need.component());
    String is = need.certain() ? "is" : "may be";
    boolean isQueued = function.isBackgroundWork();
    String words =
        switch (need.effect()) {
          case STOPS -> need.certain() ? "stops" : "may stop";
          case LOST -> isQueued ? "can lose work" : "follow-up can be lost";
          case LATE -> (isQueued ? "" : "follow-up ") + is + " late";
          case DEGRADED -> need.certain() ? "goes on without it" : "may go on without it";
        };
    boolean isSevere = need.certain() && need.effect().compareTo(ComponentNeed.Effect.LOST) >= 0;
    return (isSevere ? cell.bold(words) : cell.text(words)).text(extentOf(need)).cell();
  }

  private static String extentOf(ComponentNeed need) {
    if (need.effect() != ComponentNeed.Effect.STOPS || !need.certain()) {
      return "";
    }
    return switch (need.extent()) {
      case ALL -> "";
      case SOME -> " in part";
      case SOME_OR_ALL -> ", at least in part";
    };
  }

  /** Empty if no function has a known outcome. */
  private Optional<List<Optional<Statement>>> row(Fault fault) {
    List<Impact> impacts =
        page.functions().stream()
            .map(it -> Objects.requireNonNull(it.faults().get(fault)))
            .toList();
    return impacts.stream()
        .filter(it -> it.effect() != Impact.Effect.UNKNOWN && it.effect() != Impact.Effect.WORKS)
        .findFirst()
        .map(
            any ->
                Stream.concat(
                        Stream.of(
                            Optional.of(
                                page.about(any, any.evidence(), any.component())
                                    .text("one " + fault + ", at worst")
                                    .cell())),
                        impacts.stream().map(this::cell))
                    .toList());
  }

  private Optional<Statement> cell(Impact impact) {
    if (impact.effect() == Impact.Effect.WORKS) {
      return Optional.empty();
    }
    String effect = ImpactWords.label(impact.effect(), impact.certain());
    return Optional.of(
        page.about(impact, impact.evidence(), impact.component()).text(effect).cell());
  }
}
