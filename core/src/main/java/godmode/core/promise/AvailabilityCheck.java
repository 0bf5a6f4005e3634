package godmode.core.promise;

import godmode.core.dependency.DependencyGraph;
import godmode.core.dependency.Step;
import godmode.core.design.Design;
import godmode.core.design.DesignRecordKey;
import godmode.core.design.FunctionPromise;
import godmode.core.fact.SourceLocation;
import godmode.core.failure.Fault;
import godmode.core.function.ComponentNeed;
import godmode.core.function.FunctionBehavior;
import godmode.core.function.TradeOff;
import godmode.core.impact.Impact;
import godmode.core.impact.Outages;
import godmode.core.requirement.Requirement;
import godmode.core.review.Fix;
import godmode.core.vocabulary.SharedPhrases;
import java.util.List;

/**
 * Checks whether a user function continues or refuses work during a failure, as the design record
 * requires.
 */
final class AvailabilityCheck {
  private static final int NAMES_SHOWN = 3;

  private final Design design;

  /** What the user function depends on, and how it behaves when that fails. */
  private final FunctionBehavior behavior;

  /** What the failure of one instance, node or zone does to the function. */
  private final Impact impact;

  /** The unit that fails: one member (an instance), one node or one zone. */
  private final Fault fault;

  AvailabilityCheck(Design design, FunctionBehavior behavior) {
    this.design = design;
    this.behavior = behavior;
    this.impact = behavior.onFailure();
    this.fault = impact.fault().orElse(Fault.MEMBER);
  }

  /** Returns the requirement as text, such as "keep working if one instance fails". */
  String need(FunctionPromise.OnFailure allowed) {
    return (allowed == FunctionPromise.OnFailure.KEEPS_WORKING ? "keep working" : "accept work")
        + " if one "
        + failureDomain()
        + " fails";
  }

  private String failureDomain() {
    return fault == Fault.MEMBER ? "instance" : fault.toString();
  }

  /**
   * Compares what the failure does to the function with the worst effect that the record allows.
   */
  Provision onFailure(FunctionPromise.OnFailure allowed) {
    String component = impact.component();
    Provision provision =
        switch (impact.effect()) {
          case WORKS ->
              Provision.of(
                  Requirement.Status.MET,
                  "Nothing that it is known to need stops with one " + failureDomain() + ".");
          case DEGRADED ->
              Provision.of(Requirement.Status.MET, "It works without " + component + ".");
          case UNKNOWN ->
              Provision.unknown(
                  "It is unknown whether "
                      + component
                      + " survives that: "
                      + impact.reason().first()
                      + ".",
                  "Add the settings of "
                      + component
                      + " to the files, or declare them in the design record.");
          case LATE ->
              allowed == FunctionPromise.OnFailure.MAY_BE_LATE
                  ? Provision.of(
                      Requirement.Status.MET, "Its work waits while " + component + " is down.")
                  // The impact is uncertain if it depends on a dependency of unknown type, or on
                  // where the scheduler places instances.
                  : gap(impact.certain() ? "Its work waits for " : "Its work may wait for ");
          case STOPS -> gap(impact.certain() ? "It stops with " : "It may stop with ");
        };
    return provision.at(impact.evidence());
  }

  /**
   * Returns the unmet requirement.
   *
   * @param opening the start of the sentence, which the name of the failing component continues
   */
  private Provision gap(String opening) {
    String component = impact.component();
    // Shared infrastructure (a "part"), such as a NAT gateway, brings its own advice. For a
    // component, the advice is derived from its outage.
    Fix fix =
        DependencyGraph.of(design)
            .part(component)
            .map(it -> Fix.needsDecision(it.fix().endsWith(".") ? it.fix() : it.fix() + "."))
            .orElseGet(
                () ->
                    new Outages(design)
                        .prevention(
                            DependencyGraph.of(design).node(component).orElseThrow(), fault));
    return Provision.gap(
        impact.certain(),
        opening + component + ": " + impact.reason().first() + ".",
        fix,
        impact.evidence());
  }

  /**
   * Checks the requirement that the function refuses work when a dependency is unreachable (CP).
   */
  Provision refusing() {
    // The function cannot do without its "awaited" dependencies. It catches up later with its
    // "deferred" ones, or does without them.
    TradeOff tradeOff = behavior.tradeOff();
    if (!tradeOff.hasDependencies()) {
      return withoutDependencies();
    }
    // Work that only messages or a schedule start has nobody to return an error to.
    if (tradeOff.awaited().isEmpty() && tradeOff.caller() == TradeOff.Caller.NONE) {
      return Provision.of(Requirement.Status.NOT_CHECKED, "It has no caller that it could refuse.");
    }
    if (tradeOff.awaited().isEmpty()) {
      String deferredNames = names(tradeOff.deferred());
      boolean isCertain = tradeOff.deferred().stream().anyMatch(ComponentNeed::certain);
      return Provision.gap(
          isCertain,
          (isCertain ? "It goes on without " : "It may go on without ") + deferredNames + ".",
          Fix.needsDecision("Wait for " + deferredNames + ", and return an error if that fails."),
          evidence(tradeOff.deferred()));
    }
    List<ComponentNeed> awaited = preferCertain(tradeOff.awaited());
    Provision provision =
        // The trade-off is certain if the function is known to wait for at least one dependency.
        tradeOff.isCertain()
            ? Provision.of(Requirement.Status.MET, "It waits for " + names(awaited) + ".")
            : Provision.unknown(
                "It is unknown whether it waits for " + names(awaited) + ".",
                declarationHint(awaited.get(0), "waits"));
    return provision.at(evidence(awaited));
  }

  /** Checks the requirement that the function continues when a dependency is unreachable (AP). */
  Provision continuing() {
    TradeOff tradeOff = behavior.tradeOff();
    if (!tradeOff.hasDependencies()) {
      return withoutDependencies();
    }
    if (tradeOff.awaited().isEmpty()) {
      return Provision.of(
              Requirement.Status.MET, "It does not wait for " + names(tradeOff.deferred()) + ".")
          .at(evidence(tradeOff.deferred()));
    }
    List<ComponentNeed> awaited = preferCertain(tradeOff.awaited());
    Fix fallback =
        Fix.needsDecision(
            "Queue the work for "
                + awaited.get(0).component()
                + ", or give its call a timeout and a fallback.");
    return tradeOff.isCertain()
        ? Provision.gap(
            /* isCertain= */ true,
            "It fails without " + names(awaited) + ".",
            fallback,
            evidence(awaited))
        : Provision.gap(
            /* isCertain= */ false,
            "It may fail without " + names(awaited) + ".",
            fallback.or(
                "Or, if it works without, declare that under 'needs' in the design record."),
            evidence(awaited));
  }

  private static Provision withoutDependencies() {
    return Provision.of(
        Requirement.Status.NOT_CHECKED, "Nothing was found that it needs over a network.");
  }

  /**
   * Advises how to declare the first dependency of unknown type on the way to a component.
   *
   * @param edgeType the key in the design record that declares it, such as {@code waits}
   */
  private static String declarationHint(ComponentNeed need, String edgeType) {
    // The steps lead back from the component to the entry point, which has no previous step. All
    // steps after an uncertain one are uncertain too, so the earliest one is the cause.
    Step step = need.step();
    while (step.previous() != null && !step.previous().certain()) {
      step = step.previous();
    }
    String caller = step.previous() == null ? step.component() : step.previous().component();
    return "If it does, list "
        + step.component()
        + " under "
        + DesignRecordKey.of("needs.*." + edgeType, caller)
        + " in the design record.";
  }

  /** The certain ones, if there are any. */
  private static List<ComponentNeed> preferCertain(List<ComponentNeed> needs) {
    List<ComponentNeed> certainNeeds = needs.stream().filter(ComponentNeed::certain).toList();
    return certainNeeds.isEmpty() ? needs : certainNeeds;
  }

  private static String names(List<ComponentNeed> needs) {
    return SharedPhrases.some(needs.stream().map(ComponentNeed::component).toList(), NAMES_SHOWN);
  }

  private static List<SourceLocation> evidence(List<ComponentNeed> needs) {
    return needs.stream().flatMap(it -> it.step().evidence().stream().limit(1)).distinct().toList();
  }
}
