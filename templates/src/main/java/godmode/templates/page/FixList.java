package godmode.templates.page;

import godmode.core.delivery.DeliveryCause;
import godmode.core.requirement.Requirement;
import godmode.core.review.Fix;
import godmode.core.risk.Risk;
import godmode.core.vocabulary.SharedPhrases;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The greatest risks, each with the change that removes it. */
final class FixList {
  /** Further risks of one kind would hide the other kinds. */
  private static final int OF_ONE_KIND_MAX = 2;

  /** These risks cite the definition of a component, and no setting that a gap could share. */
  private static final Set<Risk.Damage> OF_WHOLE_COMPONENT =
      EnumSet.of(Risk.Damage.NO_RESTART, Risk.Damage.NO_BACKUP_FOUND);

  private final PageContext page;

  FixList(PageContext page) {
    this.page = page;
  }

  /** The risks that the list shows, in their order. The summary tells of the only host. */
  List<Risk> risks(int max) {
    Map<Risk.Damage, Integer> shown = new EnumMap<>(Risk.Damage.class);
    List<Risk> risks = new ArrayList<>();
    for (Risk risk : page.analysis().risks()) {
      if (risks.size() < max
          && !isOfOnlyHost(risk)
          && risks.stream().noneMatch(it -> hasSameFix(it, risk))
          && shown.merge(risk.damage(), 1, Integer::sum) <= OF_ONE_KIND_MAX) {
        risks.add(risk);
      }
    }
    return risks;
  }

  private static boolean hasSameFix(Risk one, Risk other) {
    return one.damage() == other.damage() && one.fix().action().equals(other.fix().action());
  }

  private boolean isOfOnlyHost(Risk risk) {
    return page.isOnOneHost()
        && risk.damage() == Risk.Damage.FULL_OUTAGE
        && risk.trigger() == Risk.Trigger.NODE;
  }

  List<Statement> statements(int max) {
    return Stream.concat(
            gap(max).map(this::statement).stream(), risks(max).stream().map(this::statement))
        .toList();
  }

  /**
   * The worst requirement that is not met, unless a risk in the list has its fix or cites its
   * setting.
   */
  private Optional<Requirement> gap(int max) {
    return page.requirements().stream()
        .filter(it -> it.status().isGap() && it.change().isPresent())
        .findFirst()
        .filter(gap -> risks(max).stream().noneMatch(risk -> isSettledBy(gap, risk)));
  }

  private static boolean isSettledBy(Requirement gap, Risk risk) {
    Fix needed = gap.change().orElseThrow();
    return needed.action().contains(risk.fix().action())
        || (risk.components().contains(gap.subject())
            && !OF_WHOLE_COMPONENT.contains(risk.damage())
            && gap.evidence().stream().limit(1).anyMatch(risk.evidence()::contains));
  }

  private Statement statement(Requirement gap) {
    Fix fix = gap.change().orElseThrow();
    return page.about(gap, gap.evidence(), gap.subject())
        .bold(gap.label() + " must " + gap.need() + ".")
        .prose(" " + gap.have().replaceFirst("\\.$", ""))
        .cited()
        .prose(". " + fix.action())
        .text(fix.steps().isEmpty() ? "" : " †")
        .cell();
  }

  private Statement statement(Risk risk) {
    Sentence sentence = page.about(risk, risk.evidence(), risk.component());
    List<String> alike =
        page.analysis().risks().stream()
            .filter(it -> hasSameFix(it, risk))
            .flatMap(it -> it.components().stream())
            .filter(it -> !risk.components().contains(it))
            .distinct()
            .toList();
    List<String> channels =
        page.analysis().deliveries().stream()
            .filter(it -> it.causes().stream().anyMatch(cause -> isCauseOf(risk, cause)))
            .map(it -> it.path().channel())
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList();
    // A message states the damage, and then its cause after a colon or in a further sentence.
    String[] parts = risk.message().split("(?=[:.] )", 2);
    return sentence
        .bold(startsWithName(risk) ? parts[0] : SharedPhrases.capitalized(parts[0]))
        .prose(parts.length > 1 ? parts[1] : "")
        .cited()
        .text(channels.isEmpty() ? "" : ". This concerns ")
        .names(channels)
        .prose(". " + risk.fix().action())
        .text(alike.isEmpty() ? "" : " Do the same for ")
        .names(alike)
        .text(alike.isEmpty() ? "" : ".")
        .text(risk.fix().steps().isEmpty() ? "" : " †")
        .cell();
  }

  private static boolean isCauseOf(Risk risk, DeliveryCause cause) {
    return (risk.damage() == Risk.Damage.LOST_MESSAGES
            || risk.damage() == Risk.Damage.REPEATED_WORK)
        && risk.components().contains(cause.component())
        && cause.at().filter(risk.evidence()::contains).isPresent();
  }

  /** Names keep their spelling at the start of a sentence. */
  private static boolean startsWithName(Risk risk) {
    return !risk.message().startsWith("the ") && !risk.message().startsWith("a ");
  }

  /** Whether a shown fix is not safe to apply as it stands. */
  boolean needsSteps(int max) {
    return Stream.concat(
            gap(max).flatMap(Requirement::change).stream(), risks(max).stream().map(Risk::fix))
        .anyMatch(it -> !it.steps().isEmpty());
  }

  /** How many risks the page leaves to the reports. */
  long omitted(int max) {
    List<Risk> shown = risks(max);
    return page.analysis().risks().stream()
        .filter(it -> !isOfOnlyHost(it) && shown.stream().noneMatch(one -> hasSameFix(one, it)))
        .count();
  }
}
