package godmode.reproduce;

import godmode.core.failure.Writes;
import godmode.reproduce.Experiment.Impossible;
import godmode.reproduce.Experiment.OfFault;
import godmode.reproduce.Experiment.OfRule;
import godmode.reproduce.Experiment.Trial;
import godmode.reproduce.Observation.Event;
import godmode.reproduce.driver.Driver;
import godmode.reproduce.driver.Programs;
import godmode.reproduce.driver.Programs.Installation;
import godmode.reproduce.sandbox.Inconclusive;
import godmode.reproduce.sandbox.Network;
import godmode.reproduce.sandbox.Sandbox;
import godmode.reproduce.scenario.Claim.Harm;
import godmode.reproduce.scenario.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Runs one experiment: with the repository's settings, and again with the fix. */
public final class Runner {
  /** The name of the first run. */
  public static final String CONFIGURED = "your settings";

  /** The name of the second run. */
  public static final String FIXED = "with the fix";

  private final Experiment experiment;
  private final BiConsumer<String, Event> progress;
  private final List<String> adjustments = new ArrayList<>();
  private Optional<Installation> server = Optional.empty();
  private Optional<Observation> configured = Optional.empty();
  private Optional<Observation> fixed = Optional.empty();

  private Runner(Experiment experiment, BiConsumer<String, Event> progress) {
    this.experiment = experiment;
    this.progress = progress;
  }

  /**
   * Runs an experiment. A failure to do so is the verdict "inconclusive".
   *
   * @param progress gets the name of the run and each event, when it happens
   */
  public static Result run(
      Experiment experiment, Programs programs, BiConsumer<String, Event> progress) {
    Runner runner = new Runner(experiment, progress);
    Judgement judgement;
    try {
      judgement =
          experiment.plan() instanceof Impossible impossible
              ? new Judgement(impossible.verdict(), impossible.reason())
              : runner.judge((Trial) experiment.plan(), programs);
    } catch (Inconclusive | IOException failure) {
      // If the first run completed, it showed the harm, or there would have been no second run.
      String stagePrefix =
          runner.configured.isPresent() ? "the harm occurred, but with the fix: " : "";
      judgement = new Judgement(Verdict.INCONCLUSIVE, stagePrefix + failure.getMessage());
    }
    return new Result(
        experiment,
        judgement.verdict(),
        judgement.reason(),
        runner.server,
        runner.adjustments.stream().distinct().toList(),
        runner.configured,
        runner.fixed);
  }

  private Judgement judge(Trial trial, Programs programs) throws IOException {
    server = Optional.of(programs.find(experiment.technology(), experiment.version()));
    for (String key : trial.scenario().overrides().keySet()) {
      adjustments.add(key + " " + trial.setup().value(key));
    }
    Judgement judgement;
    if (trial.expected() instanceof OfRule rule) {
      Observation observation =
          perform(trial, Optional.empty(), rule.isReported() && rule.harm() == Harm.STOP);
      configured = Optional.of(observation);
      if (observation.shows(rule.harm()) && rule.fixed().isPresent()) {
        fixed = Optional.of(perform(trial, rule.fixed(), false));
      }
      judgement = Judgement.of(rule, observation, fixed);
    } else {
      OfFault cell = (OfFault) trial.expected();
      Observation observation =
          perform(trial, Optional.empty(), cell.outcome().writes() == Writes.STOP);
      configured = Optional.of(observation);
      judgement = Judgement.of(cell.outcome(), observation);
    }
    // A default that stood in for an unknown value may be what kept the harm away.
    return judgement.verdict() == Verdict.NOT_REPRODUCED && !trial.ignored().isEmpty()
        ? new Judgement(
            Verdict.INCONCLUSIVE, judgement.reason() + ", but not all settings were used")
        : judgement;
  }

  private Observation perform(Trial trial, Optional<Setup> fix, boolean expectsStop)
      throws IOException {
    String runName = fix.isPresent() ? FIXED : CONFIGURED;
    try (Sandbox sandbox = new Sandbox();
        Network network = new Network(sandbox)) {
      Driver.Context context =
          new Driver.Context(sandbox, network, trial.setup(), trial.scenario().load());
      Driver driver = server.orElseThrow().driver().apply(context);
      adjustments.addAll(driver.adjustments());
      try {
        return new Run(context, driver, trial.scenario(), event -> progress.accept(runName, event))
            .perform(fix, expectsStop);
      } finally {
        driver.disconnect();
      }
    }
  }
}
