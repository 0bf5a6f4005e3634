package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.compose.ComposeMount;
import java.util.List;
import java.util.Optional;

/**
 * Stores that Docker Swarm may move to another node, although their volume stays behind. Only
 * constraints that choose among nodes show that a swarm has several.
 */
@AutoService(Detector.class)
public final class SwarmPlacementDetector implements Detector {
  @Override
  public String id() {
    return "compose-swarm-placement";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      boolean severalNodes =
          project.containers().stream()
              .flatMap(container -> constraints(container).stream())
              .anyMatch(
                  constraint -> !constraint.matches("node\\.role==manager|node\\.platform.*"));
      for (Container container : project.containers()) {
        if (severalNodes && project.identity(container).isStateful() && mayMove(container)) {
          for (EvidenceSink.Scoped out : project.evidenceSinks(id(), sink, container)) {
            localVolume(container, project)
                .map(
                    mount ->
                        ObservedValue.stated(Attributes.HOST_PATH, mount.source(), mount.place()))
                .ifPresent(
                    observed ->
                        out.stated(new AttributeSeen(container.name(), observed), observed.at()));
          }
        }
      }
    }
  }

  private static List<String> constraints(Container container) {
    return container.service().tree().get("deploy.placement.constraints").stream()
        .flatMap(list -> list.items().stream())
        .map(constraint -> constraint.written().replace(" ", ""))
        .toList();
  }

  private static boolean mayMove(Container container) {
    return !container.service().isGlobal()
        && constraints(container).stream().allMatch("node.role==worker"::equals);
  }

  /** A named volume that is declared without a driver or options. */
  private static Optional<ComposeMount> localVolume(
      Container container, AnalyzedComposeProject project) {
    return container.service().volumes().stream()
        .filter(mount -> mount.type().equals("volume"))
        .filter(mount -> isLocal(mount.source(), project))
        .findFirst();
  }

  private static boolean isLocal(String volume, AnalyzedComposeProject project) {
    return project.files().volumes().stream()
        .anyMatch(
            declared -> declared.key().equals(volume) && declared.value().entries().isEmpty());
  }
}
