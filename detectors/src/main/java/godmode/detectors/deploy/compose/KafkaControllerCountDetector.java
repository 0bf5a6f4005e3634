package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.detectors.server.settings.FactsFromSettings;
import godmode.detectors.server.settings.ServerSettingsReader;
import godmode.formats.ParsedRepository;
import godmode.formats.settings.RawSetting;
import java.util.List;
import java.util.Optional;

/**
 * How many of the Kafka nodes that run vote: those whose roles include the controller's and that
 * share one list of voters. A broker without that role stores records and has no vote.
 */
@AutoService(Detector.class)
public final class KafkaControllerCountDetector implements Detector {
  private static final String KAFKA = "kafka";

  @Override
  public String id() {
    return "compose-voters";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      for (Container container : project.containers()) {
        controllerRole(container, project)
            .ifPresent(role -> voters(container, role, project, sink));
      }
    }
  }

  private void voters(
      Container container, RawSetting role, AnalyzedComposeProject project, EvidenceSink sink) {
    List<String> listed = peers(container);
    int running =
        (int)
            project.containers().stream()
                .filter(other -> controllerRole(other, project).isPresent())
                .filter(other -> peers(other).equals(listed))
                .count();
    if (!listed.isEmpty()) {
      ObservedValue<Integer> observed =
          ObservedValue.byDefault(Attributes.VOTERS, running, role.at());
      project
          .evidenceSinks(id(), sink, container)
          .forEach(
              out -> out.inferred(new AttributeSeen(container.name(), observed), observed.at()));
    }
  }

  private static List<String> peers(Container container) {
    FactsFromSettings reading = ServerSettingsReader.of(KAFKA, container.settings());
    return reading.peers();
  }

  private static Optional<RawSetting> controllerRole(
      Container container, AnalyzedComposeProject project) {
    if (!project.identity(container).runs(KAFKA)) {
      return Optional.empty();
    }
    return container.settings().stream()
        .filter(
            setting ->
                setting
                    .key()
                    .toUpperCase(java.util.Locale.ROOT)
                    .replace('.', '_')
                    .endsWith("PROCESS_ROLES"))
        .filter(setting -> setting.value().contains("controller"))
        .findFirst();
  }
}
