package godmode.engine.operation;

import godmode.core.review.CounterexampleSearchResult;
import godmode.core.simulation.Distribution;
import godmode.core.simulation.SimulationReport;
import godmode.engine.UserError;
import godmode.engine.operation.Problem.Code;
import godmode.engine.operation.SimulateResponse.Measure;
import godmode.engine.operation.SimulateResponse.Outcome;
import godmode.engine.simulation.FaultParser;
import godmode.engine.simulation.RuleSimulator;
import godmode.engine.simulation.SimulationRequest;
import godmode.engine.simulation.SimulationRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Runs protocols under faults, and models within limits. */
final class Simulations {
  private static final int RUNS_STANDARD = 5;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Limits limits;

  Simulations(Limits limits) {
    this.limits = limits;
  }

  SimulateResponse run(SimulateRequest request) {
    Map<String, String> protocols = SimulationRunner.protocols();
    Map<String, String> models = RuleSimulator.named();
    if (!protocols.containsKey(request.name()) && !models.containsKey(request.name())) {
      TreeSet<String> known = new TreeSet<>(protocols.keySet());
      known.addAll(models.keySet());
      throw Refused.value(
          "name", request.name() + " is no protocol and no model that needs no repository", known);
    }
    try {
      return protocols.containsKey(request.name()) && !isModel(request)
          ? protocol(request)
          : model(request, String.valueOf(models.get(request.name())));
    } catch (UserError wrong) {
      throw Refused.of(Code.INVALID_VALUE, "", String.valueOf(wrong.getMessage()));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Some names are both; the numbers tell which is meant. */
  private static boolean isModel(SimulateRequest request) {
    return RuleSimulator.named().containsKey(request.name())
        && request.nodes().isEmpty()
        && request.runs().isEmpty()
        && !request.with().isEmpty();
  }

  private SimulateResponse protocol(SimulateRequest request) throws IOException {
    Map<String, String> removable = SimulationRunner.mutants(request.name());
    if (request.without().filter(one -> !removable.containsKey(one)).isPresent()) {
      throw Refused.value(
          "without",
          request.without().get() + " is no mechanism of " + request.name(),
          removable.keySet());
    }
    SimulationRunner laboratory =
        SimulationRunner.of(
            new SimulationRequest(
                request.name(),
                SimulationRequest.Placement.here(request.nodes().orElse(SimulationRequest.NODES)),
                request.seed().orElse(1),
                request.runs().orElse(RUNS_STANDARD),
                request.faults().isEmpty() ? List.of(FaultParser.ALL) : request.faults(),
                request.without(),
                request.with()),
            Optional.empty());
    long end = limits.end();
    SimulationReport report =
        laboratory.report((runs, wrong) -> System.nanoTime() - end > 0 || Limits.isInterrupted());
    return response(report);
  }

  private static SimulateResponse response(SimulationReport report) {
    List<String> violated = new ArrayList<>();
    List<String> steps = new ArrayList<>();
    String command = report.replay();
    if (report.first().isPresent()) {
      SimulationReport.Failure first = report.first().get();
      first.violations().forEach(one -> violated.add(one.property() + ": " + one.what()));
      steps.addAll(first.needed());
      command = first.command();
    }
    Outcome outcome =
        report.failedRuns() > 0
            ? Outcome.VIOLATED
            : report.runs() < report.requestedRuns() ? Outcome.STOPPED : Outcome.HOLDS;
    return new SimulateResponse(
        report.protocol(),
        report.about(),
        outcome,
        report.given(),
        report.properties(),
        report.runs(),
        report.failedRuns(),
        violated,
        steps,
        report.distributions().stream().map(Simulations::measure).toList(),
        command);
  }

  private static Measure measure(Distribution distribution) {
    double unit = distribution.isTime() ? NANOS_PER_MILLI : 1;
    return new Measure(
        distribution.name(),
        distribution.isTime() ? "ms" : "count",
        distribution.p50() / unit,
        distribution.p99() / unit,
        distribution.max() / unit);
  }

  private SimulateResponse model(SimulateRequest request, String about) {
    CounterexampleSearchResult result =
        RuleSimulator.named(request.name(), request.with(), Optional.empty(), limits.budget())
            .end();
    return result.match(
        found ->
            response(
                request,
                about,
                found.counterexample().endsInViolation() ? Outcome.VIOLATED : Outcome.HOLDS,
                found.counterexample().claim(),
                found.counterexample().bounds(),
                found.counterexample().states(),
                found.counterexample().timeline().lines().toList()),
        all ->
            response(
                request, about, Outcome.HOLDS, all.claim(), all.bounds(), all.states(), List.of()),
        unfinished ->
            response(
                request,
                about,
                Outcome.STOPPED,
                unfinished.claim(),
                unfinished.bounds(),
                unfinished.states(),
                List.of()),
        none -> {
          throw Refused.of(Code.NOT_POSSIBLE, "with", none.why());
        });
  }

  private static SimulateResponse response(
      SimulateRequest request,
      String about,
      Outcome outcome,
      String claim,
      List<String> bounds,
      int states,
      List<String> steps) {
    StringBuilder command = new StringBuilder("godmode simulate ").append(request.name());
    request.with().forEach((k, v) -> command.append(" --with ").append(k).append('=').append(v));
    return new SimulateResponse(
        request.name(),
        about,
        outcome,
        bounds,
        List.of(claim),
        states,
        outcome == Outcome.VIOLATED ? 1 : 0,
        steps.isEmpty() ? List.of() : List.of(steps.get(steps.size() - 1)),
        steps,
        List.of(),
        command.toString());
  }
}
