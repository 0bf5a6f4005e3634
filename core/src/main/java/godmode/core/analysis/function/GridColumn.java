package godmode.core.analysis.function;

import godmode.core.analysis.dependency.Step;
import godmode.core.analysis.impact.Needs;
import godmode.core.assembly.design.DeclaredNeeds;
import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import godmode.core.assembly.design.Design;
import godmode.core.facts.fact.Certainty;
import godmode.core.facts.vocabulary.EdgeType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives the cells of one function from the files and the answers. */
final class GridColumn {
  private final UserFunction function;
  private final Map<String, String> notes;
  private final Basis withAnswers;
  private final Basis withoutAnswers;

  private record Basis(Needs row, List<ComponentNeed> needs) {
    Optional<ComponentNeed> need(String component) {
      return needs.stream().filter(it -> it.component().equals(component)).findFirst();
    }
  }

  GridColumn(Design design, FunctionBehavior behavior) {
    function = behavior.function();
    notes = function.answers().notes();
    withAnswers = new Basis(behavior.row(), behavior.needs());
    withoutAnswers =
        function.answers().equals(DeclaredNeeds.NONE)
            ? withAnswers
            : withoutAnswers(design, function);
  }

  private static Basis withoutAnswers(Design design, UserFunction function) {
    BehaviorAnalysis analysis =
        new BehaviorAnalysis(
            design,
            new UserFunction(
                function.name(),
                function.covers(),
                function.members(),
                function.promise(),
                DeclaredNeeds.NONE,
                function.isConfirmed()));
    return new Basis(analysis.row(), analysis.needs());
  }

  Cell cell(String component) {
    Cell found = cell(component, withoutAnswers);
    DeclaredNeeds.Answer answer = function.answers().byComponent().get(component);
    if (answer != null) {
      return answered(found, answer);
    }
    return found.isEstablished() ? found : cell(component, withAnswers);
  }

  private Cell answered(Cell found, DeclaredNeeds.Answer answer) {
    return new Cell(
        function.name(),
        found.component(),
        Optional.of(answer.outcome()),
        Certainty.ANSWERED,
        Cell.Author.PERSON,
        "the design record says so",
        answer.places(),
        found.note(),
        withAnswers.need(found.component()),
        Optional.of(found).filter(it -> it.certain() && !it.says(answer.outcome())));
  }

  private Cell cell(String component, Basis basis) {
    Optional<ComponentNeed> need = basis.need(component);
    if (need.isPresent()) {
      return needed(need.get());
    }
    if (!basis.row.rulesOut(component)) {
      return unneeded(component, Certainty.GUESSED, "no call to it was found");
    }
    return basis.row.answers().isComplete()
        ? unneeded(
            component, Certainty.ANSWERED, "the design record says that nothing else is needed")
        : unneeded(
            component,
            Certainty.TRACED,
            "all of the code was followed, and none of it leads there");
  }

  private Cell needed(ComponentNeed need) {
    Step step = need.step();
    Outcome guess = step.type() == EdgeType.QUEUED ? Outcome.LATE : Outcome.LOSES_WORK;
    return new Cell(
        function.name(),
        need.component(),
        Optional.of(need.asAnswer().orElse(guess)),
        need.certainty().guessedUnless(need.asAnswer().isPresent()),
        Cell.Author.FILES,
        step.isStart() ? "it runs in " + step.component() : step.because(),
        step.evidence(),
        notes.getOrDefault(need.component(), ""),
        Optional.of(need),
        Optional.empty());
  }

  private Cell unneeded(String component, Certainty certainty, String reason) {
    return new Cell(
        function.name(),
        component,
        Optional.of(Outcome.UNAFFECTED),
        certainty,
        certainty.equals(Certainty.ANSWERED) ? Cell.Author.PERSON : Cell.Author.FILES,
        reason,
        List.of(),
        notes.getOrDefault(component, ""),
        Optional.empty(),
        Optional.empty());
  }
}
