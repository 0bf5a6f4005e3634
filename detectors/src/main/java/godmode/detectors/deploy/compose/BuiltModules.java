package godmode.detectors.deploy.compose;

import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFileKind;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.Modules;
import godmode.formats.ParsedRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** States what the code of a module shows, for the module and the services built from it. */
public final class BuiltModules {
  private static final String OF_MODULE = "module-code";
  private static final String OF_SERVICE = "compose-workloads";

  private BuiltModules() {}

  /** Asks for the facts of each module that can run, once. */
  public static void report(
      ParsedRepository repository,
      TechnologyLookup catalog,
      Function<Module, List<ObservedValue<?>>> factsOf,
      EvidenceSink sink) {
    Modules modules = Modules.of(repository);
    Map<String, List<ObservedValue<?>>> byFolder = new HashMap<>();
    Function<Module, List<ObservedValue<?>>> once =
        module -> byFolder.computeIfAbsent(module.folder(), unused -> factsOf.apply(module));
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(repository, catalog)) {
      for (Container container : project.containers()) {
        List<ObservedValue<?>> facts =
            container
                .service()
                .build()
                .filter(build -> !project.identity(container).isJob())
                .flatMap(
                    build ->
                        modules
                            .builtInto(build)
                            .or(() -> build.context().text().flatMap(modules::in)))
                .map(once)
                .orElse(List.of());
        project
            .evidenceSinks(OF_SERVICE, sink, container)
            .forEach(out -> state(container.name(), facts, out));
      }
    }
    for (Module module : modules.startable()) {
      Evidence.Source source =
          new Evidence.Source(module.id(), SourceFileKind.APPLICATION, Environment.DEFAULT);
      state(module.id(), once.apply(module), sink.of(OF_MODULE, source));
    }
  }

  private static void state(String owner, List<ObservedValue<?>> facts, EvidenceSink.Scoped out) {
    facts.forEach(fact -> out.stated(new Claim.AttributeSeen(owner, fact), fact.at()));
  }
}
