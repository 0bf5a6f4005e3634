package godmode.templates.page;

import godmode.core.analysis.delivery.Delivery;
import godmode.core.analysis.delivery.DeliveryCause;
import godmode.core.analysis.delivery.Hazard;
import godmode.core.analysis.remedy.Fix;
import godmode.core.facts.catalog.Technology;
import godmode.core.facts.fact.Conclusion;
import godmode.core.judgment.requirement.Requirement;
import godmode.core.judgment.risk.Risk;
import godmode.core.judgment.risk.RiskText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Words one entry of the list of fixes: the damage, its cause and place, and the change. */
final class FixText {
  private static final int CHANNELS_MAX = 2;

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
            .bold(Lead.harm(gap) + ".")
            // The final period is removed, because the citation comes before it.
            .prose(" " + gap.have().replaceFirst("\\.$", ""))
            .cited()
            .marking(List.of(gap.subject()))
            .prose(". " + fix.action());
    return finish(sentence, fix).states(context.id(gap), gap);
  }

  Statement of(Risk risk) {
    RiskText text = risk.text();
    Sentence sentence =
        context
            .sentence(context.inFiles(risk.evidence(), risk.component()), risk.component())
            .marking(mentioned(risk))
            .bold(context.capitalized(text.headline()))
            .prose(text.cause().isEmpty() ? "" : ": " + text.cause())
            .cited();
    nameChannels(sentence, risk);
    sentence
        .text(isChoice(risk) ? ". If that is not acceptable: " : ". ")
        .prose(risk.fix().action())
        .text(precondition(risk));
    if (!text.others().isEmpty()) {
      sentence.text(" The same cause was found in ").names(text.others()).text(".");
    }
    Stream<Requirement> gaps = context.gaps().stream().filter(it -> FixList.settles(risk, it));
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

  /** Says which messages the cited line concerns, since "a message" alone tells nobody. */
  private void nameChannels(Sentence sentence, Risk risk) {
    List<String> channels =
        citedPaths(risk)
            .map(it -> it.path().channel())
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList();
    // A risk of a store, here the broker, is not tied to particular channels.
    if (!channels.isEmpty() && !context.isStore(risk.component())) {
      boolean namesAllChannels = channels.size() <= CHANNELS_MAX && !hasOtherPaths(risk, channels);
      sentence
          .text(namesAllChannels ? ". This concerns " : ". This concerns, among others, ")
          .text("messages on ")
          .names(channels.stream().limit(CHANNELS_MAX).toList());
    }
  }

  private boolean hasOtherPaths(Risk risk, List<String> channels) {
    return context.analysis().deliveries().stream()
        .anyMatch(
            it ->
                it.causes().stream().anyMatch(risk::has)
                    && !channels.contains(it.path().channel()));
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
