package godmode.engine.interview;

import godmode.core.analysis.dependency.DependencyGraph;
import godmode.core.analysis.pair.Pair;
import godmode.core.analysis.pair.Pairs;
import godmode.core.assembly.design.DeclaredPair.Field;
import godmode.core.assembly.design.Design;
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

  /** Corrects the cells from which "when cut off" is read. */
  public GridEditor cells() {
    return grid;
  }

  /**
   * Adds a pair, unless it is there. A rejected one returns in the given order. One of its copies
   * may be outside the deployment.
   */
  public Optional<String> add(List<String> between) {
    if (between.size() > 2
        || between.stream().noneMatch(it -> DependencyGraph.of(design()).node(it).isPresent())) {
      return Optional.of(
          "Name two places, or one store for its replicas. At least one must be in this deployment: "
              + SharedPhrases.some(grid.grid().components(), 12)
              + ".");
    }
    Optional<Pair> known = Pairs.of(design()).between(between);
    if (known.filter(it -> it.exists().value()).isPresent()) {
      return set(List.of(known.get()), Field.REJECTED, "false");
    }
    String name = known.map(Pair::name).orElseGet(() -> String.join(" and ", between));
    if (known.filter(it -> !it.copies().between().equals(between)).isPresent()) {
      // That answer was about losing the other place.
      session.answers().withdraw(Field.CUT_OFF.path(name)::equals);
    }
    return grid.record(
        new TreeMap<>(
            Map.of(
                Field.BETWEEN.path(name),
                String.join(", ", between),
                Field.REJECTED.path(name),
                "false")));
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
