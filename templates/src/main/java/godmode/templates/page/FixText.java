package godmode.templates.page;

import godmode.core.analysis.delivery.Delivery;
import godmode.core.analysis.delivery.DeliveryCause;
import godmode.core.analysis.delivery.Hazard;
import godmode.core.analysis.remedy.Fix;
import godmode.core.facts.catalog.Technology;
import godmode.core.facts.fact.Conclusion;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.risk.Risk;
import godmode.core.judgment.risk.RiskCause;
import godmode.core.judgment.risk.RiskText;
import godmode.core.judgment.wording.ImpactWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Words one entry of the list of fixes: the damage, its cause and place, and the change. */
final class FixText {
  private final PageContext context;

  FixText(PageContext context) {
    this.context = context;
  }

  Statement of(Requirement gap) {
    Fix fix = gap.change().orElseThrow();
    Sentence sentence =
        context
            .sentence(gap.evidence(), gap.subject())
            .marking(context.components())
            .bold(context.harm(gap))
            .prose(
                gap.kind() == Requirement.Kind.FUNCTION_LOSS
                    ? ""
                    : ". " + Sentence.unended(gap.have()))
            .cited()
            .prose(". " + fix.action());
    return finish(sentence, fix).states(context.id(gap), gap);
  }

  Statement of(Risk risk) {
    RiskText text = risk.text();
    List<String> others = others(risk);
    Sentence sentence =
        context
            .sentence(context.inFiles(risk.evidence(), risk.component()), risk.component())
            .marking(Stream.concat(mentioned(risk).stream(), others.stream()).toList())
            .bold(context.capitalized(text.headline()))
            .prose(text.cause().isEmpty() ? "" : ": " + text.cause())
            .cited()
            .prose(others.isEmpty() ? "" : "; likewise in " + ImpactWords.names(others));
    sentence
        .text(isChoice(risk) ? ". If that is not acceptable: " : ". ")
        .prose(risk.fix().action())
        .text(precondition(risk));
    Stream<Requirement> gaps = context.gapsFrom(risk);
    return finish(sentence, risk.fix())
        .states(
            LineId.Kind.RISK.of(risk.id()),
            Stream.concat(Stream.of(risk), gaps).toArray(Conclusion[]::new));
  }

  /**
   * The names to show as code: the risk's own components, and the others whose names cannot be
   * ordinary words.
   */
  private List<String> mentioned(Risk risk) {
    return Stream.concat(
            risk.components().stream(),
            context.components().stream()
                .filter(name -> !name.chars().allMatch(Character::isLetter)))
        .toList();
  }

  /**
   * Whether the fix is optional: the risk is an outage that breaks no requirement. Replicas have a
   * price, and only a requirement says that a system must pay it.
   */
  private boolean isChoice(Risk risk) {
    return risk.isOutageOfComponent()
        && context.gaps().stream().noneMatch(requirement -> FixList.settles(risk, requirement));
  }

  /**
   * Ends the entry. A dagger refers to the footnote about fixes that need steps on a running
   * system.
   */
  private static Sentence finish(Sentence sentence, Fix fix) {
    return sentence.text(fix.steps().isEmpty() ? "" : " †");
  }

  /** The components that need the same change, and that the headline does not name. */
  private List<String> others(Risk risk) {
    Stream<String> dualWriters =
        context.risks().stream()
            .filter(it -> risk.is(RiskCause.Kind.DUAL_WRITE) && it.is(RiskCause.Kind.DUAL_WRITE))
            .flatMap(it -> it.components().stream())
            .filter(it -> !risk.components().contains(it));
    return Stream.concat(risk.text().others().stream(), dualWriters).distinct().toList();
  }

  private Stream<Delivery> citedPaths(Risk risk) {
    return context.analysis().deliveries().stream()
        .filter(it -> citedCauses(risk, it).findAny().isPresent());
  }

  private static Stream<DeliveryCause> citedCauses(Risk risk, Delivery delivery) {
    return delivery.causes().stream()
        .filter(it -> risk.has(it) && it.at().equals(risk.evidence().stream().findFirst()));
  }

  /**
   * Returns a caveat for a service that uses MongoDB and sends a message before or after its
   * commit. The fix is then an outbox, which needs a transaction, and a standalone MongoDB offers
   * none.
   */
  private String precondition(Risk risk) {
    boolean needsOutbox =
        citedPaths(risk)
            .flatMap(it -> citedCauses(risk, it))
            .anyMatch(
                it ->
                    it.hazard() == Hazard.SENT_BEFORE_COMMIT
                        || it.hazard() == Hazard.SENT_AFTER_COMMIT);
    boolean usesMongoDb =
        context.design().clusters().stream()
            .filter(store -> store.technology().map(Technology::id).equals(Optional.of("mongodb")))
            .flatMap(store -> context.design().linksTo(store.id()).stream())
            .anyMatch(it -> it.source().equals(risk.component()));
    return needsOutbox && usesMongoDb ? " In MongoDB, transactions need a replica set." : "";
  }
}
