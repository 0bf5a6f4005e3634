package godmode.core.transition;

import godmode.core.evidence.Installation;
import godmode.core.resource.Resource;
import godmode.core.resource.ResourceId;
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
   */
  static Pairing<Installation> of(List<Installation> before, List<Installation> after) {
    return new Pairing<>(before, after)
        .byAny(withEachId(it -> List.of(it.source(), it.name())))
        .byAny(withEachId(it -> List.of(it.environment(), it.name(), it.at().file())))
        .byAny(withEachId(it -> List.of(it.environment(), it.name())))
        .by(it -> List.of(it.source(), it.name()))
        .byAny(withEachId(it -> List.of(it.environment())))
        // The name of an environment is a guess from paths and comments, which can change.
        .byAny(withEachId(it -> List.of(it.name(), it.source().unit())))
        .by(it -> List.of(it.environment(), it.source().platform(), it.name(), it.product()))
        // One store of a product goes and another comes, in the same place: it was renamed.
        .byAny(it -> productKeys(it, List.of(it.source(), it.at().file())))
        .byAny(it -> productKeys(it, it.source()))
        .byAny(InstallationMatching::mountKeys);
  }

  /** An application that is no known product is recognized by where it keeps its files. */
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

  /** The key of a known product with storage in a place; none for anything else. */
  private static List<?> productKeys(Installation installation, Object place) {
    return installation.product().isEmpty() || installation.storage().isEmpty()
        ? List.of()
        : List.of(List.of(installation.product(), place));
  }

  /**
   * Combines a key with the id of each resource in use, so that a match needs a shared resource.
   */
  private static Function<Installation, List<?>> withEachId(Function<Installation, List<?>> key) {
    return installation ->
        installation.resources().stream()
            .filter(Resource::isInUse)
            .flatMap(InstallationMatching::ids)
            .map(id -> List.of(id, key.apply(installation)))
            .toList();
  }

  /** Every id under which the platform finds a resource. */
  static Stream<ResourceId> ids(Resource resource) {
    return Stream.concat(Stream.of(resource.id()), resource.formerIds().stream());
  }
}
