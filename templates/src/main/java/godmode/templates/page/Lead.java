package godmode.templates.page;

import godmode.core.analysis.function.Cell;
import godmode.core.assembly.design.DeclaredNeeds.Outcome;
import godmode.core.assembly.design.DesignRecordKey;
import godmode.core.assembly.design.FunctionPromise;
import godmode.core.facts.fact.Conclusion;
import godmode.core.facts.vocabulary.ComponentType;
import godmode.core.facts.vocabulary.Grouping;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.risk.Risk;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The candidates for the opening of the page: what does lasting harm, the worst first. */
final class Lead {
  private final PageContext context;

  Lead(PageContext context) {
    this.context = context;
  }

  Stream<Statement> lines() {
    Stream<Statement> candidates =
        Stream.of(
                new PairTable(context).lead(),
                context.totalLoss().stream().map(this::risk),
                context.gaps().stream()
                    .filter(it -> it.kind() != Requirement.Kind.AGREEMENT)
                    .map(this::unmet),
                cells(Outcome.LOSES_WORK, " can lose work"),
                cells(Outcome.WRONG_ANSWER, " can give a wrong or empty answer"),
                context.risks().stream()
                    .filter(this::isLasting)
                    .sorted(FixList.BROKEN_FIRST)
                    .map(this::risk))
            .flatMap(it -> it);
    Stream<Statement> distinct = Grouping.by(candidates, Statement::id).map(it -> it.get(0));
    return Grouping.by(distinct, this::topic).map(it -> it.get(0));
  }

  /** Lines with the same topic, such as two ways to lose a message, tell readers the same. */
  private Object topic(Statement line) {
    Conclusion first = line.conclusions().get(0);
    if (first instanceof Requirement gap) {
      return context.riskBehind(gap).<Object>map(Risk::damage).orElse(line.id());
    }
    if (first instanceof Risk risk) {
      return risk.damage();
    }
    // Copies disagree for good when an update is lost on its way.
    return line.id().kind() == LineId.Kind.PAIR ? Risk.Damage.LOST_MESSAGES : line.id();
  }

  private Statement unmet(Requirement gap) {
    return context
        .sentence(gap.evidence(), gap.subject())
        .marking(context.components())
        .bold(context.harm(gap))
        .prose(
            gap.kind() == Requirement.Kind.FUNCTION_LOSS
                ? status(gap) + "."
                : " (requirement " + gap.status().word() + "). " + gap.have())
        .states(context.id(gap), gap);
  }

  private static String status(Requirement gap) {
    return " (requirement " + gap.status().word() + " for " + gap.label() + ")";
  }

  private Stream<Statement> cells(Outcome outcome, String harm) {
    Stream<Cell> cells =
        context.grid().components().stream()
            .flatMap(it -> context.grid().row(it).stream())
            .filter(
                it ->
                    it.disagreesWith()
                        .filter(other -> other.author() == Cell.Author.PERSON)
                        .isEmpty())
            .filter(
                it -> it.says(outcome) && !(outcome == Outcome.LOSES_WORK && isLossDecided(it)));
    return Grouping.by(cells, Cell::component)
        .map(
            row -> {
              Cell first = row.get(0);
              return context
                  .sentence(first.evidence(), first.component())
                  .marking(List.of(first.component()))
                  .bold(
                      context.functionsOf(row) + harm + " while " + first.component() + " is down")
                  .text(
                      row.stream().anyMatch(it -> it.author() == Cell.Author.AGENT)
                          ? ", according to a coding agent"
                          : "")
                  .text(
                      row.size() > 1 || first.note().isEmpty()
                          ? "."
                          : ": " + Sentence.ended(first.note()))
                  .states(LineId.Kind.OUTAGE.of(first.component()), row.toArray(Cell[]::new));
            });
  }

  /** Whether people accept the loss, or an unmet requirement already tells of it. */
  private boolean isLossDecided(Cell cell) {
    return context
            .review()
            .declared()
            .text(DesignRecordKey.of(FunctionPromise.MAY_LOSE, cell.function()))
            .equals(Optional.of("true"))
        || context.gaps().stream()
            .anyMatch(
                it ->
                    it.kind() == Requirement.Kind.FUNCTION_LOSS
                        && it.subject().equals(cell.function()));
  }

  /** An outage ends. Damage to data does not, and neither does a defect that needs no fault. */
  private boolean isLasting(Risk risk) {
    if (risk.damage() == Risk.Damage.ALL_DATA || risk.damage() == Risk.Damage.RECENT_DATA) {
      return risk.components().stream().anyMatch(this::keepsWork);
    }
    if (risk.damage() == Risk.Damage.NO_BACKUP_FOUND) {
      // Nobody has said that the files of an application cannot be made again.
      return risk.components().stream().anyMatch(context::isStore);
    }
    return risk.trigger() == Risk.Trigger.NONE
        || risk.damage().compareTo(Risk.Damage.FULL_OUTAGE) < 0;
  }

  /** Nobody misses the contents of a cache, or of a broker that nothing is known to use. */
  private boolean keepsWork(String component) {
    return context.holdsRecords(component)
        || context
            .design()
            .cluster(component)
            .map(
                store ->
                    store.type() == ComponentType.BROKER
                        && context.grid().row(component).stream()
                            .anyMatch(it -> it.isEstablished() && it.isAffected()))
            .orElse(true);
  }

  private Statement risk(Risk risk) {
    List<Cell> harmed = harmedBy(risk);
    return context
        .sentence(risk.evidence(), risk.component())
        .marking(risk.components())
        .bold(context.capitalized(risk.text().headline()))
        .prose(risk.text().cause().isEmpty() ? "" : ": " + risk.text().cause())
        .prose(context.gapsFrom(risk).findFirst().map(Lead::status).orElse(""))
        .text(
            harmed.isEmpty()
                ? "."
                : ". This affects messages of " + context.functionsOf(harmed) + ".")
        .states(LineId.Kind.RISK.of(risk.id()), risk);
  }

  /** The cells of the confirmed functions whose own messages a risk loses. */
  private List<Cell> harmedBy(Risk risk) {
    return context.functions().stream()
        .filter(
            it -> it.function().isConfirmed() && it.messageLosses().stream().anyMatch(risk::has))
        .map(it -> context.grid().cell(it.name(), risk.component()))
        .filter(it -> it.certain() && it.isAffected() && !isLossDecided(it))
        .toList();
  }
}
