package godmode.handlers.written;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.CompatibleProtocols;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.SourceFile;
import godmode.detectors.Detector;
import godmode.detectors.app.clients.ScriptBrokerUse;
import godmode.formats.ParsedRepository;
import godmode.handlers.library.Action;
import godmode.handlers.library.FactRule;
import godmode.handlers.library.Libraries;
import godmode.handlers.library.Library;
import godmode.handlers.sources.ApplicationSources;
import godmode.handlers.trace.Step;
import godmode.handlers.trace.Trace;
import godmode.handlers.trace.Tracer;
import godmode.handlers.tree.Language;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports whether a program without an image publishes to its broker, consumes from it, or both. It
 * is traced by itself, and so the clients that it makes for other code count, too.
 */
@AutoService(Detector.class)
public final class ScriptDirectionsDetector implements Detector {
  @Override
  public String id() {
    return "script-directions";
  }

  @Override
  public void detect(ParsedRepository repository, TechnologyLookup catalog, EvidenceSink sink) {
    Set<List<Object>> reported = new HashSet<>();
    List<ScriptBrokerUse> uses = ScriptBrokerUse.all(repository, catalog);
    for (ScriptBrokerUse use : uses) {
      boolean isOnlyBroker =
          uses.stream()
              .noneMatch(it -> it.files().equals(use.files()) && !it.broker().equals(use.broker()));
      for (ConnectionKind direction :
          directions(use, isOnlyBroker, sink.of(id(), use.owner().source()))) {
        if (reported.add(List.of(use.owner().id(), use.target(), direction))) {
          use.report(direction, sink);
        }
      }
    }
  }

  private static Set<ConnectionKind> directions(
      ScriptBrokerUse use, boolean isOnlyBroker, EvidenceSink.Scoped ownerSink) {
    Set<ConnectionKind> directions = EnumSet.noneOf(ConnectionKind.class);
    uses(trace(use.files(), ownerSink))
        .filter(it -> usesProtocolOf(use, it.call().library().target()))
        .map(Step.Use::action)
        .filter(it -> it == Action.SEND || it.consumes())
        .forEach(
            it -> directions.add(it.consumes() ? ConnectionKind.CONSUME : ConnectionKind.PUBLISH));
    List<FactRule> rules =
        FactRule.of(FactRule.Kind.PUBLISHES, FactRule.Kind.CONSUMES).stream()
            // A rule that names no broker can only be attributed if the files use just one.
            .filter(it -> it.target().isEmpty() ? isOnlyBroker : usesProtocolOf(use, it.target()))
            .toList();
    use.files().stream()
        .flatMap(file -> WrittenFact.in(file, rules, ownerSink).stream())
        .map(
            fact ->
                fact.rule().kind() == FactRule.Kind.CONSUMES
                    ? ConnectionKind.CONSUME
                    : ConnectionKind.PUBLISH)
        .forEach(directions::add);
    return directions;
  }

  private static boolean usesProtocolOf(ScriptBrokerUse use, String libraryTarget) {
    // The target "broker" means a library, such as Celery, that works with any broker.
    return libraryTarget.equals("broker")
        || CompatibleProtocols.areCompatible(libraryTarget, use.broker().id());
  }

  private static Trace trace(List<SourceFile> files, EvidenceSink.Scoped ownerSink) {
    Language language = Language.of(files.get(0).path()).orElseThrow();
    Libraries libraries = Libraries.of(language);
    return Tracer.trace(
        new ApplicationSources(
            language,
            files,
            List.of(),
            module -> libraries.containing(module).filter(Library::startsTracing).isPresent(),
            text -> false,
            (at, why) -> ownerSink.stated(Claim.Unreadable.advisory(why), at)));
  }

  /** The registrations of handlers, and all that the code does. */
  private static Stream<Step.Use> uses(Trace trace) {
    return trace.runs().stream()
        .flatMap(
            run -> Stream.concat(run.registration().stream(), Step.flattenWithClauses(run.steps())))
        .filter(Step.Use.class::isInstance)
        .map(Step.Use.class::cast);
  }
}
