package godmode.detectors.app.modules;

import godmode.core.catalog.TechnologyLookup;
import godmode.formats.ParsedRepository;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the image that the root Dockerfile builds, when no name ties it to its module. */
public final class RootDockerfileImage {
  private final Optional<String> name;

  private RootDockerfileImage(Optional<String> name) {
    this.name = name;
  }

  /** The shared instance for a repository. */
  public static RootDockerfileImage of(ParsedRepository units, TechnologyLookup known) {
    return units.shared(
        RootDockerfileImage.class, unused -> new RootDockerfileImage(find(units, known)));
  }

  /** The id of the root module, if this is its image. The image has no registry and no tag. */
  public Optional<String> moduleOf(String image) {
    return name.filter(image::equals).map(unused -> Module.id(""));
  }

  /**
   * The only deployed image that is neither a known product nor another module. Of several, it is
   * the one whose workloads are named after source files in the root folder.
   */
  private static Optional<String> find(ParsedRepository units, TechnologyLookup known) {
    Modules modules = Modules.of(units);
    DeployedModuleSettings deployments = DeployedModuleSettings.of(units, modules);
    Optional<Module> root =
        modules
            .in("")
            .filter(module -> modules.isStartable("") && module.dockerfile().isPresent())
            .filter(module -> deployments.of(module).isEmpty())
            .filter(module -> !ContainersBuiltFromModule.of(units).isSplit(module));
    if (root.isEmpty()) {
      return Optional.empty();
    }
    ModuleNames names = ModuleNames.of(modules, units);
    Map<String, Set<String>> workloads = new HashMap<>();
    for (DeployedImage one : DeployedImage.all(units)) {
      if (known.byImage(one.image()).isEmpty()
          && known.byImageName(one.image()).isEmpty()
          && names.owner(one.workload()).isEmpty()
          && deployments.moduleOf(one.baseName()).isEmpty()) {
        workloads.computeIfAbsent(one.baseName(), unused -> new HashSet<>()).add(one.workload());
      }
    }
    List<String> candidates =
        workloads.entrySet().stream()
            .filter(image -> workloads.size() == 1 || areScripts(image.getValue(), units))
            .map(Map.Entry::getKey)
            .toList();
    return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
  }

  private static boolean areScripts(Set<String> workloads, ParsedRepository units) {
    return workloads.stream()
        .anyMatch(
            workload ->
                List.of(".rb", ".py", ".js", ".ts", ".php").stream()
                    .anyMatch(extension -> units.files().has(workload + extension)));
  }
}
