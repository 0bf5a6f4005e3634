package godmode.core.analysis.transition;

import godmode.core.assembly.evidence.Installation;
import godmode.core.facts.resource.Resource;
import godmode.core.facts.resource.ResourceId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds each installation (a deployed server or application with its resources) of the old revision
 * in the new one, even if it was renamed or its file was moved.
 */
final class InstallationMatching {
  private InstallationMatching() {}

  /**
   * Pairs the installations by one key after another, from the strongest evidence to the weakest.
   * The source of an installation consists of its environment, its platform, and its unit: the
   * files that are read as a whole, such as one Compose project.
   */
  static Pairing<Installation> of(List<Installation> before, List<Installation> after) {
    return new Pairing<>(before, after)
        .byAny(withEachId(installation -> List.of(installation.source(), installation.name())))
        .byAny(
            withEachId(
                installation ->
                    List.of(
                        installation.environment(), installation.name(), installation.at().file())))
        .byAny(withEachId(installation -> List.of(installation.environment(), installation.name())))
        .by(installation -> List.of(installation.source(), installation.name()))
        .byAny(withEachId(installation -> List.of(installation.environment())))
        // The name of an environment is a guess from paths and comments, which can change.
        .byAny(
            withEachId(installation -> List.of(installation.name(), installation.source().unit())))
        .by(
            installation ->
                List.of(
                    installation.environment(),
                    installation.source().platform(),
                    installation.name(),
                    installation.product()))
        // One store of a product goes and another comes, in the same place: it was renamed.
        .byAny(
            installation ->
                productKeys(installation, List.of(installation.source(), installation.at().file())))
        .byAny(installation -> productKeys(installation, installation.source()))
        .byAny(InstallationMatching::mountKeys)
        .byAny(InstallationMatching::volumelessKeys);
  }

  /** Returns the key of a store without declared storage; none for anything else. */
  private static List<?> volumelessKeys(Installation installation) {
    return installation.server().flatMap(UndeclaredStorage::label).stream()
        .filter(unused -> installation.storage().isEmpty())
        .map(it -> List.of(installation.product(), installation.source(), installation.at().file()))
        .toList();
  }

  /**
   * Returns the key for an application that is no known product, which is recognized by where it
   * mounts its storage; none if it has no mounts.
   */
  private static List<?> mountKeys(Installation installation) {
    List<String> paths =
        installation.storage().stream()
            .map(Resource::mountPath)
            .filter(path -> !path.isEmpty())
            .sorted()
            .toList();
    return paths.isEmpty()
        ? List.of()
        : List.of(
            List.of(
                installation.source(), installation.at().file(), installation.product(), paths));
  }

  /**
   * Returns the key of a known product with storage; none for anything else.
   *
   * @param place any value that identifies where the installation is defined
   */
  private static List<?> productKeys(Installation installation, Object place) {
    return installation.product().isEmpty() || installation.storage().isEmpty()
        ? List.of()
        : List.of(List.of(installation.product(), place));
  }

  /**
   * Combines a key with the id of each resource in use, so that a match needs a shared resource.
   */
  private static Function<Installation, List<?>> withEachId(Function<Installation, List<?>> keyOf) {
    return installation ->
        installation.resources().stream()
            // Other entries are only markers, such as for resources that are released or
            // unreadable.
            .filter(Resource::isInUse)
            .flatMap(InstallationMatching::ids)
            .map(id -> List.of(id, keyOf.apply(installation)))
            .toList();
  }

  /** Every id under which the platform finds a resource. */
  static Stream<ResourceId> ids(Resource resource) {
    return Stream.concat(Stream.of(resource.id()), resource.formerIds().stream());
  }
}
