package godmode.engine.interview;

import godmode.core.analysis.dependency.DependencyGraph;
import godmode.core.analysis.function.Cell;
import godmode.core.analysis.pair.Pair;
import godmode.core.analysis.pair.PairAnswer;
import godmode.core.analysis.pair.Pairs;
import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import godmode.core.assembly.design.DeclaredPair.Field;
import godmode.core.assembly.design.Design;
import godmode.core.facts.vocabulary.EnumSpelling;
import godmode.core.facts.vocabulary.SharedPhrases;
import godmode.engine.session.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Records a person's answers about pairs. Each edit is recorded as a whole, or else returns why it
 * cannot be.
 */
public final class PairEditor {
  private final Session session;
  private final GridEditor grid;

  public PairEditor(Session session, Runnable onChange) {
    this.session = session;
    this.grid = new GridEditor(session, onChange);
  }

  /** The deployment with all edits so far. */
  public Design design() {
    return session.review().shownDesign();
  }

  public Optional<String> set(List<Pair> pairs, Field field, String value) {
    return record(pairs, pair -> Map.of(field, value));
  }

  /**
   * Confirms the answers as they are shown. Those that the files establish are not copied, so that
   * they keep following the code.
   */
  public Optional<String> confirm(List<Pair> pairs, boolean mayDisagree) {
    return record(
        pairs,
        pair -> {
          Map<Field, String> values = new LinkedHashMap<>();
          if (isUnconfirmed(pair.cutOff()) && !isOfGrid(pair)) {
            values.put(Field.CUT_OFF, EnumSpelling.of(pair.cutOff().value()));
          }
          if (isUnconfirmed(pair.normally())) {
            values.put(Field.NORMALLY, EnumSpelling.of(pair.normally().value()));
          }
          if (isUnconfirmed(pair.canDisagree())) {
            values.put(Field.CAN_DISAGREE, pair.canDisagree().value().toString());
          }
          values.put(Field.MAY_DISAGREE, Boolean.toString(mayDisagree));
          return values;
        });
  }

  private static boolean isUnconfirmed(PairAnswer<?> answer) {
    return !answer.isEstablished() || answer.author() == Cell.Author.AGENT;
  }

  /** Whether the grid says what happens when the copies are cut off. */
  public static boolean isOfGrid(Pair pair) {
    return pair.cells().stream().anyMatch(Cell::isEstablished);
  }

  /** Where the grid gives the answer, its cells change too, so that the two cannot differ. */
  public Optional<String> setCutOff(List<Pair> pairs, Pair.CutOff cutOff) {
    for (Pair pair : pairs) {
      Outcome accepting =
          pair.copies().through().isPresent() || pair.copies().kind() == Pair.Kind.QUEUED_WORK
              ? Outcome.LATE
              : Outcome.DEGRADED;
      for (Cell cell : pair.cells()) {
        if (cell.isEstablished() && Pair.CutOff.of(cell) != cutOff) {
          Optional<String> problem =
              grid.set(
                  cell.function(),
                  cell.component(),
                  cutOff == Pair.CutOff.REFUSES ? Outcome.STOPS : accepting);
          if (problem.isPresent()) {
            return problem;
          }
        }
      }
    }
    return set(pairs, Field.CUT_OFF, EnumSpelling.of(cutOff));
  }

  /** Adds a pair, unless it is there. One of its copies may be outside the deployment. */
  public Optional<String> add(List<String> between) {
    if (between.size() > 2
        || between.stream().noneMatch(it -> DependencyGraph.of(design()).node(it).isPresent())) {
      return Optional.of(
          "Name two places, or one store for its replicas. At least one must be in this deployment: "
              + SharedPhrases.some(grid.grid().components(), 12)
              + ".");
    }
    String name = String.join(" and ", between);
    return Pairs.of(design())
        .between(between)
        .map(it -> set(List.of(it), Field.REJECTED, "false"))
        .orElseGet(
            () ->
                grid.record(
                    new TreeMap<>(
                        Map.of(
                            Field.BETWEEN.path(name),
                            String.join(", ", between),
                            Field.REJECTED.path(name),
                            "false"))));
  }

  private Optional<String> record(List<Pair> pairs, Function<Pair, Map<Field, String>> answers) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Pair pair : pairs) {
      values.put(Field.BETWEEN.path(pair.name()), String.join(", ", pair.copies().between()));
      if (!pair.exists().value()) {
        values.put(Field.REJECTED.path(pair.name()), "false");
      }
      answers.apply(pair).forEach((field, value) -> values.put(field.path(pair.name()), value));
    }
    return grid.record(values);
  }
}
