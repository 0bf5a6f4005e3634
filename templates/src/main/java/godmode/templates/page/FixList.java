package godmode.templates.page;

import godmode.core.risk.Risk;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The greatest risks, each with the change that removes it. */
final class FixList {
  /** Further risks of one kind would hide the other kinds. */
  private static final int OF_ONE_KIND_MAX = 2;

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
    return risks(max).stream().map(this::statement).toList();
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
    // A message states the damage, and then its cause after a colon or in a further sentence.
    String[] parts = risk.message().split("(?=[:.] )", 2);
    return sentence
        .bold(parts[0])
        .text(parts.length > 1 ? parts[1] : "")
        .cited()
        .text(". " + risk.fix().action())
        .text(alike.isEmpty() ? "" : " Do the same for ")
        .names(alike)
        .text(alike.isEmpty() ? "" : ".")
        .text(risk.fix().steps().isEmpty() ? "" : " †")
        .cell();
  }

  /** Whether a shown fix is not safe to apply as it stands. */
  boolean needsSteps(int max) {
    return risks(max).stream().anyMatch(it -> !it.fix().steps().isEmpty());
  }

  /** How many risks the page leaves to the reports. */
  long omitted(int max) {
    List<Risk> shown = risks(max);
    return page.analysis().risks().stream()
        .filter(it -> !isOfOnlyHost(it) && shown.stream().noneMatch(one -> hasSameFix(one, it)))
        .count();
  }
}
