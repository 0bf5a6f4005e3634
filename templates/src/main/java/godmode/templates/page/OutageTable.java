package godmode.templates.page;

import godmode.core.analysis.failure.Fault;
import godmode.core.analysis.function.ComponentNeed;
import godmode.core.analysis.function.FunctionBehavior;
import godmode.core.analysis.function.UserFunction;
import godmode.core.analysis.impact.Impact;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.judgment.wording.ImpactWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says what the outage of each component does to each function. The table is a matrix with a row
 * for the components that have the same effects. A matrix that would be too large, or largely
 * unknown, is folded into a row for each function, which holds only what is known.
 */
final class OutageTable {
  private static final int COLUMNS_MAX = 6;

  /** People on call look for a name here, so lists are longer than in sentences. */
  private static final int NAMES_MAX = 8;

  private final PageContext context;
  private final List<FunctionBehavior> functions;

  /**
   * The ids of components with identical cells, which share a row; the most harmful group first.
   */
  private final List<List<String>> componentGroups;

  private enum Column {
    STOPS("stops without"),
    IN_PART("stops at least in part without"),
    MAY_STOP("may stop without"),
    OTHER("other effects"),
    GUESSED("not known");

    private final String head;

    Column(String head) {
      this.head = head;
    }

    static Column of(ComponentNeed need) {
      if (!need.isEstablished()) {
        return GUESSED;
      }
      // Login tokens stay valid for a while without their issuer.
      if (need.effect() != ComponentNeed.Effect.STOPS || need.isForTokens()) {
        return OTHER;
      }
      if (!need.certain()) {
        return MAY_STOP;
      }
      return need.extent() == ComponentNeed.Extent.ALL ? STOPS : IN_PART;
    }
  }

  OutageTable(PageContext context) {
    this.context = context.naming(NAMES_MAX);
    this.functions = context.functions();
    Stream<String> ids =
        functions.stream()
            .flatMap(it -> context.needs(it).stream())
            .map(ComponentNeed::component)
            .distinct();
    this.componentGroups =
        Grouping.by(ids, this::cells)
            .sorted(Comparator.comparingInt(group -> -harm(group.get(0))))
            .toList();
  }

  /** All that it is about, the most harmful first. */
  List<String> components() {
    return componentGroups.stream().flatMap(List::stream).toList();
  }

  private List<String> cells(String component) {
    return functions.stream().map(it -> cell(it, component).markdown()).toList();
  }

  /**
   * A weight that only orders the rows: the worse and the more certain the effects on all
   * functions, the higher.
   */
  private int harm(String component) {
    return functions.stream()
        .flatMap(it -> it.need(component).stream())
        .filter(ComponentNeed::isEstablished)
        .mapToInt(
            it ->
                switch (it.effect()) {
                  case DEGRADED -> 1;
                  case PAUSED, LATE -> 2;
                  case SET_ASIDE, LATE_OR_LOST -> 3;
                  case LOST, STOPS -> it.certain() ? 8 : 4;
                })
        .sum();
  }

  private long unknownCells(FunctionBehavior function) {
    return components().stream().filter(function::isUnknown).count();
  }

  /** The functions that may need more than the table says. */
  List<FunctionBehavior> partlyUnknown() {
    return functions.stream().filter(it -> unknownCells(it) > 0).toList();
  }

  private boolean isFolded(int rowsMax) {
    long unknownCellCount = functions.stream().mapToLong(this::unknownCells).sum();
    // A matrix is of little use if more than a third of its cells lack even a guess.
    return componentGroups.size() > rowsMax
        || functions.size() > COLUMNS_MAX
        || 3 * unknownCellCount > (long) components().size() * functions.size();
  }

  Legend legend(int rowsMax) {
    boolean isMatrix = !isFolded(rowsMax);
    return new Legend(
        /* may= */ functions.stream()
            .flatMap(it -> context.needs(it).stream())
            .anyMatch(it -> it.voice() == Certainty.Voice.POSSIBILITY),
        isMatrix
            && functions.stream()
                .anyMatch(it -> components().stream().anyMatch(it.row()::rulesOut)),
        /* unknown= */ isMatrix
            && functions.stream()
                .anyMatch(it -> !components().stream().allMatch(it.row()::settles)),
        /* folded= */ !isMatrix);
  }

  PageTable table(int rowsMax) {
    return isFolded(rowsMax) ? folded(Math.max(rowsMax, COLUMNS_MAX)) : matrix();
  }

  private PageTable matrix() {
    List<List<Optional<Statement>>> rows =
        new ArrayList<>(componentGroups.stream().map(this::row).toList());
    Stream.of(Fault.NODE, Fault.ZONE)
        // Nodes and zones get a row only if the deployment can lose one of several.
        .filter(it -> context.analysis().faults().contains(it) && !context.isOnOneHost())
        .filter(it -> it == Fault.NODE || !effects(it).equals(effects(Fault.NODE)))
        .flatMap(it -> row(it).stream())
        .forEach(rows::add);
    return new PageTable(
        "when this is down", functions.stream().map(it -> it.function().label()).toList(), rows);
  }

  private List<Optional<Statement>> row(List<String> group) {
    String firstId = group.get(0);
    ComponentNeed citedNeed =
        functions.stream().flatMap(it -> it.need(firstId).stream()).findFirst().orElseThrow();
    Statement names =
        context.about(citedNeed, context.definition(firstId), firstId).names(group, "or").cell();
    return Stream.concat(Stream.of(names), functions.stream().map(it -> cell(it, firstId)))
        .map(Optional::of)
        .toList();
  }

  private Statement cell(FunctionBehavior function, String component) {
    return function
        .need(component)
        .filter(ComponentNeed::isEstablished)
        .map(need -> cell(function.function(), need))
        .orElseGet(
            () ->
                context
                    .about(function, context.definition(function.function()))
                    .text(function.row().rulesOut(component) ? "–" : "?")
                    .cell());
  }

  private Statement cell(UserFunction function, ComponentNeed need) {
    Sentence cell = context.about(need, need.step().evidence(), need.component());
    String words = ImpactWords.outcome(need, function.isBackgroundWork());
    boolean isSevere = need.certain() && need.effect().compareTo(ComponentNeed.Effect.LOST) >= 0;
    String extent = ImpactWords.extent(need);
    return (isSevere ? cell.bold(words) : cell.text(words))
        .text(extent.isEmpty() ? "" : " " + extent)
        .cell();
  }

  private List<String> effects(Fault fault) {
    return impacts(fault).stream().map(OutageTable::label).toList();
  }

  private List<Impact> impacts(Fault fault) {
    return functions.stream().flatMap(it -> Stream.ofNullable(it.faults().get(fault))).toList();
  }

  /** Empty unless it tells the functions apart; the summary says what holds for all. */
  private Optional<List<Optional<Statement>>> row(Fault fault) {
    List<Impact> impacts = impacts(fault);
    return impacts.stream()
        .filter(it -> it.isEstablished() && it.effect() != Impact.Effect.WORKS)
        .findFirst()
        .filter(unused -> Set.copyOf(effects(fault)).size() > 1)
        .map(
            citedImpact ->
                Stream.concat(
                        Stream.of(about(citedImpact).text("one " + fault + ", at worst").cell()),
                        IntStream.range(0, impacts.size())
                            .mapToObj(i -> cell(functions.get(i), impacts.get(i))))
                    .map(Optional::of)
                    .toList());
  }

  private Statement cell(FunctionBehavior function, Impact impact) {
    Sentence cell =
        impact.effect() == Impact.Effect.WORKS
            ? context.about(impact, context.definition(function.function()))
            : about(impact);
    return cell.text(label(impact)).cell();
  }

  private static String label(Impact impact) {
    return impact.isEstablished() ? ImpactWords.label(impact) : "?";
  }

  private Sentence about(Impact impact) {
    return context.about(impact, impact.evidence(), impact.component());
  }

  private PageTable folded(int rowsMax) {
    List<FunctionBehavior> shownFunctions =
        functions.stream().filter(it -> !context.needs(it).isEmpty()).limit(rowsMax).toList();
    List<Column> columns =
        shownFunctions.stream()
            .flatMap(it -> context.needs(it).stream())
            .map(Column::of)
            .distinct()
            .sorted()
            .toList();
    // A row "every function" pays off only for three or more, and is true only if all are shown.
    List<ComponentNeed> commonNeeds =
        functions.size() > 2 && shownFunctions.size() == functions.size() ? common() : List.of();
    Set<String> commonComponents =
        commonNeeds.stream().map(ComponentNeed::component).collect(Collectors.toSet());
    List<List<Optional<Statement>>> rows = new ArrayList<>();
    if (!commonNeeds.isEmpty()) {
      rows.add(row(functions.get(0), "every function", commonNeeds, columns));
    }
    for (FunctionBehavior function : shownFunctions) {
      List<ComponentNeed> specificNeeds =
          context.needs(function).stream()
              .filter(it -> !commonComponents.contains(it.component()))
              .toList();
      if (!specificNeeds.isEmpty()) {
        rows.add(row(function, function.function().label(), specificNeeds, columns));
      }
    }
    return new PageTable("function", columns.stream().map(it -> it.head).toList(), rows);
  }

  /** The needs that all functions have in the same way. */
  private List<ComponentNeed> common() {
    return context.needs(functions.get(0)).stream()
        .filter(it -> Set.copyOf(cells(it.component())).size() == 1)
        .filter(need -> functions.stream().allMatch(it -> it.need(need.component()).isPresent()))
        .toList();
  }

  private List<Optional<Statement>> row(
      FunctionBehavior function, String label, List<ComponentNeed> needs, List<Column> columns) {
    Statement name =
        context.about(function, context.definition(function.function())).text(label).cell();
    return Stream.concat(
            Stream.of(Optional.of(name)), columns.stream().map(it -> cell(function, needs, it)))
        .toList();
  }

  /** Components share a part of the cell if the same words stand before them. */
  private Optional<Statement> cell(
      FunctionBehavior function, List<ComponentNeed> allNeeds, Column column) {
    List<ComponentNeed> needs =
        allNeeds.stream()
            .filter(it -> Column.of(it) == column)
            .sorted(
                Comparator.comparing(ComponentNeed::effect)
                    .reversed()
                    .thenComparing(ImpactWords::extent))
            .toList();
    if (needs.isEmpty()) {
      return Optional.empty();
    }
    Map<String, List<String>> byOpening = new LinkedHashMap<>();
    for (ComponentNeed need : needs) {
      // The heads of the other columns already name the effect.
      String opening =
          column == Column.OTHER
              ? ImpactWords.without(need, function.function().isBackgroundWork()) + " "
              : "";
      byOpening.computeIfAbsent(opening, unused -> new ArrayList<>()).add(need.component());
    }
    Sentence cell =
        context.about(needs.get(0), needs.get(0).step().evidence(), needs.get(0).component());
    String separator = "";
    for (Map.Entry<String, List<String>> openingAndComponents : byOpening.entrySet()) {
      cell.text(separator + openingAndComponents.getKey())
          .names(openingAndComponents.getValue(), "or");
      separator = "; ";
    }
    return Optional.of(cell.text(column == Column.GUESSED ? "?" : "").cell());
  }
}
