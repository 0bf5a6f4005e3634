package godmode.interview;

import godmode.core.delivery.DeliveryCause;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.FailureOutcome;
import godmode.core.failure.Fault;
import godmode.core.failure.FaultWords;
import godmode.core.failure.Loss;
import godmode.core.function.ComponentNeed;
import godmode.core.function.FunctionBehavior;
import godmode.core.impact.Impact;
import godmode.core.wording.ImpactWords;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What failures do to a function today, in a few sentences with their places. */
final class BehaviorSentences {
  /** More do not fit on a screen beside the options. */
  private static final int SENTENCES_MAX = 4;

  private static final int NAMES_SHOWN = 3;

  private final FunctionBehavior behavior;

  private BehaviorSentences(FunctionBehavior behavior) {
    this.behavior = behavior;
  }

  record Sentence(String text, Optional<SourceLocation> at) {
    /** With the name of its file and the line; a plan has no file to cite yet. */
    String cited() {
      return text
          + at.filter(it -> !it.file().endsWith(".design.yaml"))
              .map(
                  it ->
                      " ("
                          + it.file().substring(it.file().lastIndexOf('/') + 1)
                          + ":"
                          + it.line()
                          + ")")
              .orElse("")
          + ".";
    }
  }

  static List<Sentence> of(FunctionBehavior behavior) {
    BehaviorSentences it = new BehaviorSentences(behavior);
    return Stream.of(
            it.awaited().or(it::deferred),
            it.onFailure(),
            it.loss(),
            it.repeat(),
            it.awaited().flatMap(unused -> it.deferred()))
        .flatMap(Optional::stream)
        .limit(SENTENCES_MAX)
        .toList();
  }

  /** Only the needs that are known best, so that one verb is true of all of them. */
  private Optional<Sentence> awaited() {
    List<ComponentNeed> all = behavior.tradeOff().awaited();
    List<ComponentNeed> certain = all.stream().filter(ComponentNeed::certain).toList();
    List<ComponentNeed> whole =
        certain.stream().filter(it -> it.extent() == ComponentNeed.Extent.ALL).toList();
    return unreachable(whole, "it fails")
        .or(() -> unreachable(certain, "it fails, at least in part"))
        .or(() -> unreachable(all, "it may fail"));
  }

  private Optional<Sentence> deferred() {
    return deferred(ComponentNeed.Effect.LOST, "its work can be lost", "its work may be lost")
        .or(
            () ->
                deferred(
                    ComponentNeed.Effect.LATE, "its work is done late", "its work may be late"))
        .or(
            () ->
                deferred(
                    ComponentNeed.Effect.DEGRADED,
                    "it works without that part",
                    "it may work without that part"));
  }

  private Optional<Sentence> deferred(
      ComponentNeed.Effect effect, String certain, String uncertain) {
    List<ComponentNeed> needs =
        behavior.tradeOff().deferred().stream().filter(it -> it.effect() == effect).toList();
    return unreachable(needs.stream().filter(ComponentNeed::certain).toList(), certain)
        .or(() -> unreachable(needs, uncertain));
  }

  private static Optional<Sentence> unreachable(List<ComponentNeed> needs, String effect) {
    if (needs.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = needs.stream().map(ComponentNeed::component).toList();
    int shown = names.size() > NAMES_SHOWN + 1 ? NAMES_SHOWN : names.size() - 1;
    String last =
        shown == names.size() - 1 ? names.get(shown) : "one of " + (names.size() - shown) + " more";
    return Optional.of(
        new Sentence(
            "If "
                + (shown == 0 ? "" : String.join(", ", names.subList(0, shown)) + " or ")
                + last
                + " is unreachable, "
                + effect,
            needs.stream().flatMap(it -> it.step().evidence().stream()).findFirst()));
  }

  private Optional<Sentence> onFailure() {
    Impact impact = behavior.onFailure();
    Fault fault = impact.fault().orElse(Fault.MEMBER);
    String unit = fault == Fault.MEMBER ? "instance" : fault.toString();
    String condition =
        "If one "
            + unit
            + (impact.component().isEmpty() ? "" : " of " + impact.component())
            + " fails, ";
    String effect =
        (impact.effect() == Impact.Effect.LATE ? "its work " : "it ")
            + ImpactWords.effect(impact.effect(), impact.certain(), false);
    return Optional.of(new Sentence(condition + effect, impact.evidence().stream().findFirst()));
  }

  private Optional<Sentence> loss() {
    return behavior.storeLosses().stream()
        .min(Comparator.comparing(it -> it.outcome().loss() != Loss.ALL))
        .map(BehaviorSentences::loss)
        .or(() -> first(behavior.messageLosses(), "Its messages can be lost if "));
  }

  private static Sentence loss(FunctionBehavior.StoreLoss loss) {
    FailureOutcome outcome = loss.outcome();
    return new Sentence(
        "If "
            + loss.store()
            + " "
            + FaultWords.of(outcome.fault()).predicate()
            + (outcome.loss() == Loss.ALL
                ? ", all its data is lost"
                : ", its latest writes can be lost"),
        outcome.evidence().stream().findFirst());
  }

  private Optional<Sentence> repeat() {
    return first(behavior.repeats(), "Its work may be done twice if ");
  }

  private static Optional<Sentence> first(List<DeliveryCause> causes, String start) {
    return causes.stream().findFirst().map(it -> new Sentence(start + it.when(), it.at()));
  }
}
