package godmode.core.analysis.pair;

import godmode.core.analysis.function.Cell;
import godmode.core.analysis.function.Grid;
import godmode.core.analysis.function.UserFunction;
import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import godmode.core.assembly.design.Design;
import godmode.core.assembly.evidence.Handler;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.facts.vocabulary.SharedPhrases;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the grid what happens to the functions of a pair while its copies are cut off. */
final class PairCells {
  private final Grid grid;
  private final Pair.Copies copies;
  private final List<UserFunction> writers;

  PairCells(Design design, Pair.Copies copies, List<Handler> handlers) {
    this.grid = Grid.of(design);
    this.copies = copies;

    this.writers =
        grid.functions().stream()
            .filter(
                function ->
                    function.starts().stream()
                        .anyMatch(
                            start ->
                                handlers.stream()
                                    .anyMatch(
                                        it ->
                                            it.owner().equals(start.handler())
                                                && it.trigger().function().equals(start.route()))))
            .toList();
  }

  List<UserFunction> writers() {
    return writers;
  }

  /** The established cells of the known writers for the place that they write next. */
  List<Cell> deciding() {
    return ofWriters(copies.next()).filter(Cell::isEstablished).toList();
  }

  /** A cell by which a function loses the work that would have updated the second copy. */
  Optional<PairAnswer<Boolean>> loss() {
    // Work that is lost without a cache, for example, need not have been an update of it.
    if (copies.kind() != Pair.Kind.QUEUED_WORK && copies.through().isEmpty()) {
      return Optional.empty();
    }
    return Stream.of(copies.next(), copies.last())
        .flatMap(this::ofWriters)
        .filter(it -> it.says(Outcome.LOSES_WORK))
        .findFirst()
        .map(
            it ->
                new PairAnswer<>(
                    true,
                    it.certainty(),
                    it.author(),
                    clause(List.of(it)),
                    it.evidence(),
                    Optional.empty()));
  }

  private Stream<Cell> ofWriters(String component) {
    return writers.stream().map(it -> grid.cell(it.name(), component));
  }

  /** A function that needs both places may only read the fact, so it gives no more than a guess. */
  Optional<PairAnswer<Pair.CutOff>> guessedCutOff() {
    // The grid is about whole components, and says nothing about a cut between the members of one.
    if (copies.kind() == Pair.Kind.REPLICAS) {
      return Optional.empty();
    }
    return Stream.concat(
            ofWriters(copies.next()),
            grid.row(copies.next()).stream()
                .filter(it -> grid.cell(it.function(), copies.first()).isAffected()))
        .filter(Cell::isAffected)
        .findFirst()
        .map(it -> PairAnswer.guess(Pair.CutOff.of(it), ""));
  }

  Optional<PairAnswer<Pair.CutOff>> cutOff() {
    List<Cell> cells = deciding().stream().filter(it -> it.outcome().isPresent()).toList();
    return cells.stream()
        .map(Pair.CutOff::of)
        .reduce((first, next) -> first == next ? first : Pair.CutOff.MIXED)
        .map(
            value ->
                new PairAnswer<>(
                    value,
                    cells.stream().map(Cell::certainty).reduce(Certainty::given).orElseThrow(),
                    Collections.max(cells.stream().map(Cell::author).toList()),
                    clause(cells),
                    cells.get(0).evidence(),
                    Optional.empty()));
  }

  private String clause(List<Cell> cells) {
    return "without "
        + cells.get(0).component()
        + ", "
        + Grouping.by(cells.stream(), it -> predicate(it, /* isOne= */ true))
            .map(
                group ->
                    SharedPhrases.some(group.stream().map(this::label).toList(), 2)
                        + " "
                        + predicate(group.get(0), group.size() == 1))
            .collect(Collectors.joining("; "));
  }

  private String label(Cell cell) {
    return '"'
        + grid.functions().stream()
            .filter(it -> it.name().equals(cell.function()))
            .findFirst()
            .orElseThrow()
            .label()
        + '"';
  }

  private static String predicate(Cell cell, boolean isOne) {
    String verb =
        switch (cell.outcome().orElseThrow()) {
          case STOPS -> "stop%s";
          case STOPS_IN_PART -> "fail%s at least in part";
          case WRONG_ANSWER -> "give%s a wrong or empty answer";
          case LOSES_WORK -> "lose%s work";
          case PARKS_WORK -> "park%s work in an error queue";
          case LATE -> "complete%s later";
          case DEGRADED, UNAFFECTED -> "continue%s";
        };
    boolean varies = cell.certainty().varies();
    return (varies ? "may " : "") + verb.replace("%s", isOne && !varies ? "s" : "");
  }
}
