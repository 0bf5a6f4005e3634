package godmode.core.function;

import godmode.core.dependency.SystemFunction;
import godmode.core.design.Design;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.DetectedWiring;
import godmode.core.evidence.Handler;
import godmode.core.evidence.HandlerOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Divides the entries of a deployment into named groups, service by service. */
final class Candidates {
  private static final Phrase JOBS = new Phrase("run background jobs", Phrase.ORDINARY);
  private static final Phrase SCHEDULES = new Phrase("run scheduled jobs", Phrase.MINOR);

  private final Design design;
  private final Function<List<SystemFunction>, Object> needs;
  private final Map<List<String>, Handler> handlers = new HashMap<>();

  Candidates(Design design, Function<List<SystemFunction>, Object> needs) {
    this.design = design;
    this.needs = needs;
    for (DetectedWiring it : design.wiring()) {
      if (it.wiring() instanceof Handler handler) {
        handlers.putIfAbsent(List.of(handler.owner(), handler.trigger().function()), handler);
      }
    }
  }

  /** Their names differ. Tools are among them only if there is nothing else. */
  List<Candidate> of(List<SystemFunction> functions) {
    List<Candidate> all =
        RouteGroups.grouped(functions, it -> it.starts().get(0).handler()).stream()
            .flatMap(it -> ofService(it.get(0).starts().get(0).handler(), it).stream())
            .toList();
    boolean hasOnlyTools = all.stream().allMatch(it -> it.kind() == Candidate.Kind.TOOL);
    Map<String, Candidate> byName = new LinkedHashMap<>();
    all.stream()
        .filter(it -> hasOnlyTools || it.kind() != Candidate.Kind.TOOL)
        .forEach(it -> byName.merge(it.name().text(), it, Candidate::with));
    return List.copyOf(byName.values());
  }

  private List<Candidate> ofService(String id, List<SystemFunction> work) {
    ServiceName name = ServiceName.of(id);
    if (isTool(id, name)) {
      return List.of(new Candidate(name.use(), Candidate.Kind.TOOL, work));
    }
    Map<SystemFunction, RouteMeaning> routes = new LinkedHashMap<>();
    List<SystemFunction> background = new ArrayList<>();
    List<SystemFunction> whole = new ArrayList<>();
    for (SystemFunction it : work) {
      SystemFunction.Start start = it.starts().get(0);
      if (start.by() != SystemFunction.Cause.REQUEST) {
        background.add(it);
      } else if (RouteMeaning.isRoute(start.route())) {
        routes.put(it, RouteMeaning.of(start.route(), handler(it).map(Handler::name).orElse("")));
      } else {
        whole.add(it);
      }
    }
    boolean hasRoutes = routes.values().stream().anyMatch(it -> !it.isForOperators());
    if (!hasRoutes && (name.isWorker() || whole.isEmpty()) && routes.size() < work.size()) {
      return List.of(backgroundWork(name, work, false));
    }
    if (!hasRoutes) {
      return List.of(new Candidate(name.use(), Candidate.Kind.USE, work));
    }
    List<Candidate> candidates = new ArrayList<>(new RouteGroups(name, routes, needs).candidates());
    if (!background.isEmpty()) {
      candidates.add(backgroundWork(name, background, true));
    }
    return candidates;
  }

  private boolean isTool(String id, ServiceName name) {
    return Vocabulary.TOOL.hasAny(name.words())
        || design
            .service(id)
            .filter(it -> it.type().observes() || it.type() == ComponentType.ADMIN)
            .isPresent();
  }

  private Candidate backgroundWork(
      ServiceName service, List<SystemFunction> work, boolean hasRoutes) {
    List<String> channel = onlyChannel(work);
    Optional<Phrase> known =
        Vocabulary.TO_WORK
            .phraseOfLast(service.subject())
            .or(
                () ->
                    Vocabulary.TO_WORK
                        .phraseOfLast(channel)
                        .filter(unused -> service.subject().isEmpty()));
    Candidate.Kind kind = hasRoutes ? Candidate.Kind.SIDE_WORK : Candidate.Kind.BACKGROUND;
    if (known.isPresent()) {
      return new Candidate(known.get(), kind, work);
    }
    if (work.stream().allMatch(it -> it.starts().get(0).by() == SystemFunction.Cause.SCHEDULE)) {
      return new Candidate(SCHEDULES, Candidate.Kind.SIDE_WORK, work);
    }
    if (!hasRoutes && !service.isWorker() && !service.subject().isEmpty()) {
      return new Candidate(Phrase.subject(service.subject()).after("run"), kind, work);
    }
    boolean namesThings = channel.size() == 1 && channel.get(0).endsWith("s");
    return new Candidate(namesThings ? Phrase.subject(channel).after("process") : JOBS, kind, work);
  }

  /** The words of the one channel from which all this work comes; empty if there is none. */
  private List<String> onlyChannel(List<SystemFunction> work) {
    List<String> channels =
        work.stream()
            .flatMap(
                it ->
                    handler(it)
                        .map(found -> found.trigger().options().names(HandlerOption.CHANNEL))
                        .orElse(List.of(""))
                        .stream())
            .distinct()
            .toList();
    return channels.size() == 1
        ? Vocabulary.without(
            Vocabulary.wordsOf(channels.get(0)), Vocabulary.FILLER, Vocabulary.MESSAGING)
        : List.of();
  }

  private Optional<Handler> handler(SystemFunction function) {
    SystemFunction.Start start = function.starts().get(0);
    return Optional.ofNullable(handlers.get(List.of(start.handler(), start.route())));
  }
}
