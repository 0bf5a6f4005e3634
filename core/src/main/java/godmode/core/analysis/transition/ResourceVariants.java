package godmode.core.analysis.transition;

import godmode.core.assembly.evidence.Installation;
import godmode.core.facts.resource.Resource;
import java.util.List;
import java.util.Optional;

/** Matches resources of which an installation has several under one id. */
final class ResourceVariants {
  private ResourceVariants() {}

  /**
   * Several commands can install one release with different values. A variant that both revisions
   * have is unchanged, and any other is compared with one that is new.
   */
  static Optional<Resource> successor(Resource old, Installation before, Installation after) {
    List<Resource> variants = variants(old, after);
    if (variants.size() < 2) {
      return AbandonedStorage.same(old, after);
    }
    List<List<?>> former =
        variants(old, before).stream().<List<?>>map(ResourceVariants::values).toList();
    return variants.stream()
        .filter(it -> values(it).equals(values(old)))
        .findFirst()
        .or(() -> variants.stream().filter(it -> !former.contains(values(it))).findFirst());
  }

  private static List<Resource> variants(Resource resource, Installation installation) {
    return installation.resources().stream()
        .filter(it -> it.isInUse() && it.id().equals(resource.id()))
        .toList();
  }

  private static List<?> values(Resource resource) {
    return resource.fields().stream().map(it -> List.of(it.name(), it.value().compared())).toList();
  }
}
