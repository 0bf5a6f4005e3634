package godmode.detectors.app.modules;

import godmode.core.evidence.SourceFile;
import godmode.formats.RepositoryPath;
import godmode.formats.build.BuildModule;
import godmode.formats.build.BuildTool;
import godmode.formats.docker.Dockerfile;
import godmode.formats.docker.DockerfileReader;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the module of an image by the archive that its Dockerfile copies. */
final class ModuleByCopiedArchive {
  private static final Pattern DOCKERFILE =
      Pattern.compile("(?i)dockerfile([-._].+)?|.+\\.dockerfile");

  /** The output folders of Maven and Gradle, after the module's folder. */
  private static final Pattern OUTPUT =
      Pattern.compile("(.+)/(?:target|build/(?:libs|install|distributions|quarkus-app))/.*");

  private final Map<String, List<BuildModule>> builds;

  ModuleByCopiedArchive(Map<String, List<BuildModule>> builds) {
    this.builds = builds;
  }

  /** The Dockerfiles that run a module's archive, by the module's folder. */
  Map<String, SourceFile> dockerfiles(List<SourceFile> files) {
    Map<String, SourceFile> found = new TreeMap<>();
    for (SourceFile file : files) {
      if (DOCKERFILE.matcher(file.name()).matches()) {
        Dockerfile read = DockerfileReader.read(file);
        context(read, file.folder())
            .filter(unused -> runs(read))
            .ifPresent(folder -> found.putIfAbsent(folder, file));
      }
    }
    return found;
  }

  /** The build context is the Dockerfile's folder or one above it. */
  private Optional<String> context(Dockerfile file, String folder) {
    Optional<String> found = folder(file, folder);
    return found.isPresent() || folder.isEmpty()
        ? found
        : context(file, RepositoryPath.folder(folder));
  }

  /** Whether the image runs the archive, and does not just add it as a plugin. */
  private static boolean runs(Dockerfile file) {
    String started =
        Stream.of(file.entrypoint(), file.command())
            .flatMap(Optional::stream)
            .map(ConfigNode::written)
            .reduce("", (first, second) -> first + " " + second);
    return started.contains("java")
        || file.archives().stream()
            .map(archive -> RepositoryPath.name(archive.written().replaceFirst("/$", "")))
            .anyMatch(name -> started.contains("/bin/" + name));
  }

  /**
   * The folder of the one module whose archive is copied.
   *
   * @param context the folder that the image is built in
   */
  Optional<String> folder(Dockerfile file, String context) {
    TreeSet<String> found = new TreeSet<>();
    for (ConfigNode archive : file.archives()) {
      Matcher output = OUTPUT.matcher(archive.text().orElse(""));
      if (output.matches()) {
        // BuildKit drops the leading .. of a path that leaves the context.
        String made = output.group(1).replaceFirst("^(\\.\\./)+", "");
        (made.startsWith("/") ? inStage(made, context) : RepositoryPath.resolve(context, made))
            .filter(this::isOnJvm)
            .ifPresent(found::add);
      }
    }
    return found.size() == 1 ? Optional.of(found.first()) : Optional.empty();
  }

  /** In a stage that holds a copy of the context, only the end of the path is known. */
  private Optional<String> inStage(String path, String context) {
    boolean single =
        builds.getOrDefault(context, List.of()).stream()
            .filter(build -> isOnJvm(build) && !build.packaging().equals("pom"))
            .anyMatch(build -> build.modules().isEmpty());
    String below = context.isEmpty() ? "" : context + "/";
    return single
        ? Optional.empty()
        : builds.keySet().stream()
            .filter(folder -> folder.startsWith(below) && !folder.equals(context))
            .map(folder -> folder.substring(below.length()))
            .filter(folder -> path.endsWith("/" + folder) && path.length() > folder.length() + 1)
            .max((a, b) -> Integer.compare(a.length(), b.length()))
            .map(folder -> below + folder);
  }

  private boolean isOnJvm(String folder) {
    return builds.getOrDefault(folder, List.of()).stream().anyMatch(ModuleByCopiedArchive::isOnJvm);
  }

  private static boolean isOnJvm(BuildModule build) {
    return build.tool() == BuildTool.MAVEN || build.tool() == BuildTool.GRADLE;
  }
}
