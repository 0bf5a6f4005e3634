package godmode.detectors.app.modules;

import godmode.formats.build.BuildModule;
import godmode.formats.build.BuildTool;
import godmode.formats.build.Dependency;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Resolves dependencies transitively through the repository's own modules. */
final class ModuleDependencies {
  /**
   * The direct and transitive dependencies of a module.
   *
   * @param folders the modules that Gradle and .NET refer to by path; Maven uses coordinates
   */
  record Reached(List<Dependency> dependencies, Set<String> folders) {}

  private final Map<String, List<BuildModule>> builds;
  private final RepositoryArtifactIndex<BuildModule> artifacts = new RepositoryArtifactIndex<>();

  ModuleDependencies(Map<String, List<BuildModule>> builds) {
    this.builds = builds;
    for (List<BuildModule> found : builds.values()) {
      found.stream()
          .filter(build -> build.tool() == BuildTool.MAVEN)
          .forEach(build -> artifacts.add(build, build));
    }
  }

  Reached reached(List<BuildModule> from) {
    Reached reached = new Reached(new ArrayList<>(), new TreeSet<>());
    Set<String> seen = new HashSet<>();
    for (BuildModule build : from) {
      seen.add(build.folder());
      collect(build, seen, reached);
    }
    return reached;
  }

  private void collect(BuildModule build, Set<String> seen, Reached reached) {
    for (Dependency dependency : build.runtimeDependencies()) {
      reached.dependencies().add(dependency);
      List<BuildModule> meant =
          build.tool() == BuildTool.MAVEN ? artifacts.matching(dependency.coordinate()) : List.of();
      // Of several modules of one name the last is taken.
      if (!meant.isEmpty() && seen.add(meant.get(meant.size() - 1).folder())) {
        collect(meant.get(meant.size() - 1), seen, reached);
      }
    }
    for (String folder : build.libraries()) {
      if (reached.folders().add(folder)) {
        builds.getOrDefault(folder, List.of()).stream()
            .filter(library -> library.tool() == build.tool())
            .forEach(library -> collect(library, seen, reached));
      }
    }
  }
}
