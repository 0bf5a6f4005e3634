package godmode.handlers.describe;

import godmode.core.fact.SourceLocation;
import godmode.handlers.library.Action;
import godmode.handlers.trace.Step;
import godmode.handlers.trace.Step.Use;
import godmode.handlers.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The requests of an application to other services.
 *
 * @param plugIns the calls that get a client as an argument, and may change it
 */
record Requests(List<Use> all, List<Use> awaitedByRoutes, List<Use> plugIns) {
  /** A shared function is reached by many handlers, mostly with the same client. */
  private static final int PER_LINE_MAX = 8;

  static Requests in(Trace trace) {
    Stream<Trace.Run> routes =
        trace.runs().stream()
            .filter(
                run -> run.registration().filter(it -> it.action() == Action.ROUTE).isPresent());
    return new Requests(
        among(trace.runs().stream().flatMap(run -> Step.flatten(run.steps()))),
        among(routes.flatMap(run -> awaited(run.steps()))),
        trace.calls().stream()
            .filter(
                use -> use.call().arguments().stream().anyMatch(it -> it.name().equals("client")))
            .toList());
  }

  private static List<Use> among(Stream<Step> steps) {
    Map<SourceLocation, Integer> counts = new HashMap<>();
    return steps
        .filter(step -> step.does(Action.CALL))
        .map(Use.class::cast)
        .filter(request -> counts.merge(request.at(), 1, Integer::sum) <= PER_LINE_MAX)
        .toList();
  }

  private static Stream<Step> awaited(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    addAwaited(steps, all);
    return all.stream();
  }

  private static void addAwaited(List<Step> steps, List<Step> all) {
    for (Step step : steps) {
      if (!(step instanceof Step.Background)) {
        all.add(step);
        step.blocks().forEach(block -> addAwaited(block, all));
      }
    }
  }
}
