package godmode.reproduce;

import godmode.core.failure.FailureOutcome;
import godmode.reproduce.scenario.Claim.Harm;
import godmode.reproduce.scenario.Scenario;
import godmode.reproduce.scenario.Setup;
import java.util.List;
import java.util.Optional;

/**
 * A planned test of one rule or one fault against real servers that are configured like one store
 * of the repository.
 *
 * @param name the rule, or the fault of the failure table
 * @param version the store's version in the repository
 */
public record Experiment(
    String name,
    String store,
    String environment,
    String technology,
    Optional<String> version,
    Plan plan) {

  /** Either a {@link Trial} to run, or the reason why that is {@link Impossible}. */
  public sealed interface Plan {}

  /** Nothing can be run. */
  public record Impossible(Verdict verdict, String reason) implements Plan {}

  /**
   * A scenario with its settings.
   *
   * @param ignored why values of the repository are not in the setup
   */
  public record Trial(Scenario scenario, Setup setup, List<String> ignored, Expectation expected)
      implements Plan {}

  /** What the analysis says will happen. */
  public sealed interface Expectation {}

  /**
   * The expectation that the harm of a rule occurs.
   *
   * @param isReported whether the review has such a finding
   * @param fixed the setup after the finding's fix; empty if that changes no allowed setting
   */
  public record OfRule(Harm harm, boolean isReported, Optional<Setup> fixed)
      implements Expectation {}

  /** The expectation that a fault has the outcome that the failure table predicts. */
  public record OfFault(FailureOutcome outcome) implements Expectation {}
}
