package godmode.core.transition;

import godmode.core.design.Design;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Installation;
import godmode.core.evidence.Topology;
import godmode.core.evidence.UnreadInput;
import godmode.core.failure.FailureModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One state of the repository.
 *
 * @param unreadFiles files that could not be read in full
 */
public record Revision(
    List<Design> designs, List<Installation> installations, Set<String> unreadFiles) {

  public static Revision of(List<Design> designs, Topology topology) {
    return new Revision(
        designs,
        topology.installations().stream().filter(it -> !it.hasOnlyPrecautions()).toList(),
        topology.unread().stream()
            // A file with only an unreadable detail, or one that was left out on purpose, counts as
            // read.
            .filter(it -> !it.isDetail() && !it.isLeftOut())
            .map(UnreadInput::at)
            .map(it -> it.file())
            .collect(Collectors.toSet()));
  }

  /** The deployment of an environment that runs a component. */
  Optional<Design> deploymentOf(String component, Environment environment) {
    return designs.stream()
        .filter(design -> environment.selects(design.environment()))
        .filter(it -> it.cluster(component).isPresent() || it.service(component).isPresent())
        .findFirst();
  }

  /** Whether the files or the design record say that the data of a store can be made again. */
  boolean isDisposable(String component, Environment environment) {
    return deploymentOf(component, environment)
        .flatMap(design -> design.cluster(component).map(it -> FailureModel.of(design, it)))
        .filter(store -> store.isCache())
        .isPresent();
  }
}
