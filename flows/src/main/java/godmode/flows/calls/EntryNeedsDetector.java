package godmode.flows.calls;

import com.google.auto.service.AutoService;
import godmode.code.libraries.LibraryNames;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.SourceFileKind;
import godmode.core.evidence.Wiring;
import godmode.core.vocabulary.EdgeType;
import godmode.detectors.Detector;
import godmode.detectors.app.modules.Module;
import godmode.detectors.deploy.common.ReadinessProbe;
import godmode.flows.EntryPointFinder;
import godmode.flows.TracedMethod;
import godmode.flows.trace.ModuleTypes;
import godmode.flows.trace.Program;
import godmode.formats.ParsedRepository;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the routes, listeners and schedules in Java code, and what each of them needs. */
@AutoService(Detector.class)
public final class EntryNeedsDetector implements Detector {
  private static final LibraryNames NAMES = LibraryNames.of("needs.yaml");

  @Override
  public String id() {
    return "java-needs";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    List<TracedMethod> methods = TracedMethod.all(units).toList();
    List<EntryMethod> starts = EntryMethod.all(units);
    if (starts.isEmpty()) {
      return;
    }
    UsedTargets targets = new UsedTargets(units);
    Map<String, List<EntryMethod>> byOwner =
        starts.stream()
            .collect(
                Collectors.groupingBy(EntryMethod::owner, LinkedHashMap::new, Collectors.toList()));
    byOwner.forEach(
        (owner, own) ->
            new ApplicationNeeds(own, targets, where -> scoped(owner, where, sink)).report());
    reportOtherUses(methods, byOwner.keySet(), targets, sink);
    for (ReadinessProbe probe : ReadinessProbe.all(units, known)) {
      probe
          .module(units, known)
          .map(byOwner::get)
          .ifPresent(own -> report(probe, own, targets, sink));
    }
  }

  private EvidenceSink.Scoped scoped(String owner, Environment environment, EvidenceSink sink) {
    return sink.of(id(), new Evidence.Source(owner, SourceFileKind.APPLICATION, environment));
  }

  /** Code that no entry leads to, such as a filter or an aspect, may run for every request. */
  private void reportOtherUses(
      List<TracedMethod> methods, Set<String> owners, UsedTargets targets, EvidenceSink sink) {
    Set<List<String>> reported = new HashSet<>();
    for (TracedMethod method :
        methods.stream()
            .filter(one -> !targets.isVisited(one) && one.callers().isEmpty())
            .toList()) {
      if (!isCalledByFramework(method)) {
        continue;
      }
      for (String folder :
          ModuleTypes.of(method.repository()).startedFrom(method.type().folder())) {
        String owner = Module.id(folder);
        List<UsedTarget> uses =
            targets.of(method, owner).stream()
                .filter(
                    used ->
                        used.type().compareTo(EdgeType.UNKNOWN) >= 0 && !used.target().isEmpty())
                .toList();
        for (UsedTarget used : uses) {
          List<String> pair = List.of(owner, used.target());
          if (owners.contains(owner) && !reported.contains(pair)) {
            reported.add(pair);
            String because = method.name() + " uses it, and may run for any work";
            scoped(owner, Environment.DEFAULT, sink)
                .inferred(
                    new Claim.WiringSeen(
                        Wiring.Need.of(owner, used.target(), EdgeType.UNKNOWN, because)),
                    used.at());
          }
        }
      }
    }
  }

  /** Whether a method is advice, or belongs to a type that a framework calls around requests. */
  private static boolean isCalledByFramework(TracedMethod method) {
    Program program = method.program();
    boolean isHook =
        method.type().has("Aspect")
            || program.supertypeRefs(method.type()).stream()
                .anyMatch(above -> NAMES.matches("hooks", above.simple()));
    return isHook && EntryPointFinder.mayServe(method);
  }

  /** Reports what the route needs that a probe calls. */
  private void report(
      ReadinessProbe probe, List<EntryMethod> starts, UsedTargets targets, EvidenceSink sink) {
    starts.stream()
        .filter(start -> start.function().startsWith("GET /") || start.function().startsWith("/"))
        .filter(start -> start.path().equals(probe.path()))
        .flatMap(start -> targets.of(start.method(), start.owner()).stream())
        .filter(used -> used.type() == EdgeType.WAITS && !used.target().isEmpty())
        .collect(
            Collectors.toMap(
                UsedTarget::target, UsedTarget::user, (first, other) -> first, LinkedHashMap::new))
        .forEach(
            (target, user) ->
                probe.report(
                    target,
                    "its readiness probe calls "
                        + probe.path()
                        + ", for which "
                        + user
                        + " asks it",
                    id(),
                    sink));
  }
}
