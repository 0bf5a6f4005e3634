package godmode.simulate.check.witness;

import godmode.core.catalog.FencingTokenUsability;
import godmode.core.catalog.Technology;
import godmode.core.design.MutualExclusionGuard;
import godmode.core.fact.Attributes;
import godmode.core.fact.Fact;
import godmode.core.fact.PlaceholderAnswers;
import godmode.core.review.Counterexample;
import godmode.simulate.check.explore.Scenario;
import godmode.simulate.check.explore.ScenarioNarrator;
import godmode.simulate.check.model.Lease;
import godmode.simulate.check.model.Lease.Action;
import godmode.simulate.check.model.Lease.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Scenarios in which two instances of a service compete for a lease. */
final class StaleHolderScenarios {
  private static final int HOLDERS = 2;

  private StaleHolderScenarios() {}

  /** Whether writes carry a fencing token, and whether the store checks it. */
  private record Fence(boolean tokens, boolean checked) {}

  /**
   * The scenario of a guard.
   *
   * @param what {@code lock} or {@code leadership}
   * @param slowClocks how many holders may have a slow clock
   */
  static Optional<Scenario<?, ?>> scenario(
      MutualExclusionGuard guard, String what, int slowClocks) {
    return fence(guard)
        .map(
            fence -> {
              Lease model = new Lease(HOLDERS, fence.tokens, fence.checked, 1, slowClocks);
              return new Scenario<>(
                  model, Lease.EXCLUSIVE, Lease.GOALS, new Story(model, guard, what));
            });
  }

  /** Empty where the design does not say. */
  private static Optional<Fence> fence(MutualExclusionGuard guard) {
    Optional<String> token = guard.fact(Attributes.FENCING_TOKEN).value();
    Optional<String> checkedBy = guard.fact(Attributes.FENCING_CHECKED_BY).value();
    if (token.filter(PlaceholderAnswers::isPlaceholder).isPresent()) {
      return Optional.of(new Fence(false, false));
    }
    if (checkedBy.filter(PlaceholderAnswers::isPlaceholder).isPresent()) {
      return Optional.of(new Fence(true, false));
    }
    if (guard.fact(Attributes.FENCING_TOKEN) instanceof Fact.Unknown
        && guard.technology().filter(StaleHolderScenarios::givesNone).isPresent()) {
      return Optional.of(new Fence(false, false));
    }
    return token.isPresent() && checkedBy.isPresent()
        ? Optional.of(new Fence(true, true))
        : Optional.empty();
  }

  private static boolean givesNone(Technology mechanism) {
    return mechanism
        .fencing()
        .filter(
            known ->
                known.token().startsWith("none")
                    || known.usableByResource() == FencingTokenUsability.NO)
        .isPresent();
  }

  private record Story(Lease model, MutualExclusionGuard guard, String what)
      implements ScenarioNarrator<State, Action> {
    private List<String> holders() {
      return ActorNames.counted(
          guard.owner().isEmpty() ? "holder" : guard.owner(), model.holders());
    }

    private String service() {
      return guard.technology().map(Technology::id).orElse("the lock service");
    }

    private String store() {
      return guard
          .fact(Attributes.FENCING_CHECKED_BY)
          .value()
          .filter(given -> !PlaceholderAnswers.isPlaceholder(given))
          .orElse("the protected store");
    }

    @Override
    public String claim() {
      return "After a write by a later holder of "
          + guard.id()
          + ", writes by earlier holders are rejected.";
    }

    @Override
    public List<String> bounds() {
      List<String> bounds = new ArrayList<>();
      bounds.add(model.holders() + " holders");
      bounds.add("1 write each");
      bounds.add("each checks its clock before it writes");
      bounds.add(ActorNames.count(model.pauses(), "pause", "pauses"));
      bounds.add(ActorNames.count(model.slowClocks(), "clock runs", "clocks run") + " too slowly");
      bounds.add(model.tokens() ? "a token with every write" : "no token");
      return List.copyOf(bounds);
    }

    @Override
    public Counterexample.Step describe(State before, Action a, State after, boolean fault) {
      String who = holders().get(a.who());
      int grant = after.all().get(a.who()).grant();
      boolean awake = before.all().get(a.who()).phase() == Lease.Phase.PAUSED;
      String token = model.tokens() ? " with token " + grant : "";
      return switch (a.act()) {
        case GRANT ->
            step(
                service(),
                "grants the " + what + " " + guard.id() + " to " + who,
                who,
                "grant " + grant + ": " + who,
                fault);
        case CHECK ->
            step(who, "checks its clock, still holds the lease and starts a write", "", "", fault);
        case PAUSE -> step(who, "is paused, for example by garbage collection", "", "", fault);
        case SLOW_CLOCK -> step(who, "has a clock that runs too slowly", "", "", fault);
        case EXPIRE ->
            step(service(), "lets the lease of " + who + " expire", "", "nobody holds it", fault);
        case WRITE ->
            step(
                who,
                (awake ? "wakes up and writes" : "writes") + token + "; " + store() + " accepts it",
                store(),
                "last write: grant " + grant,
                fault);
        case REFUSE -> step(who, "writes" + token + "; the store rejects it", store(), "", fault);
        case RELEASE -> step(who, "releases it", service(), "nobody holds it", fault);
      };
    }

    private static Counterexample.Step step(
        String actor, String action, String target, String change, boolean fault) {
      return new Counterexample.Step(actor, action, target, change, fault);
    }

    @Override
    public String ending(State last, boolean stuck) {
      return "A write by the stale holder has overwritten one by its successor, and "
          + store()
          + (model.tokens()
              ? " did not compare the tokens."
              : " could not tell which one was stale.");
    }
  }
}
