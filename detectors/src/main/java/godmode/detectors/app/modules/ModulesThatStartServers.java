package godmode.detectors.app.modules;

import godmode.core.assembly.evidence.SourceFile;
import godmode.core.facts.fact.SourceLocation;
import godmode.formats.FileIndex;
import godmode.formats.GuardedPattern;
import godmode.formats.RepositoryPath;
import godmode.formats.build.BuildModule;
import godmode.formats.build.BuildTool;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds modules without an image or start script whose code starts a server. It is a text search
 * that reads no arguments: it decides which folders are applications, and so are worth parsing.
 */
final class ModulesThatStartServers {
  /** Code that opens a port, by build tool. */
  private static final Map<BuildTool, Sign> SIGNS =
      Map.of(
          BuildTool.GO,
          new Sign(
              ".*\\.go",
              "\\bListenAndServe(TLS)?\\(|\\bnet\\.Listen\\(|\\b(gin\\.(Default|New)|echo\\.New|fiber\\.New)\\(",
              "Listen",
              "gin.",
              "echo.New",
              "fiber.New"),
          BuildTool.PYTHON,
          new Sign(
              ".*\\.py",
              "(?m)^[^#\\n]{0,80}(=\\s*(Flask|FastAPI|Sanic|Quart)\\(|\\bgrpc\\.(aio\\.)?server\\("
                  + "|=\\s*get_[aw]sgi_application\\()",
              "Flask(",
              "FastAPI(",
              "Sanic(",
              "Quart(",
              ".server(",
              "sgi_application("),
          BuildTool.NPM,
          new Sign(
              ".*\\.(js|mjs|cjs|ts)",
              "\\b(app|server|fastify)\\.listen\\(|\\bNestFactory\\.create",
              ".listen(",
              "NestFactory"),
          BuildTool.CARGO,
          new Sign(
              "(.*/)?(main|bin/[^/]+)\\.rs",
              "\\b(Server::(builder|bind|new)|HttpServer::new|TcpListener::bind|rocket::build"
                  + "|(axum|warp)::serve)\\(",
              "::"),
          BuildTool.BUNDLER,
          new Sign("(.*/)?config\\.ru", "(?m)^\\h*run\\b", "run"),
          BuildTool.COMPOSER,
          new Sign("(.*/)?public/index\\.php", "autoload", "autoload"));

  /**
   * Matches the paths of code that is not the application, such as {@code examples/server.js} and
   * {@code test_api.py}.
   */
  private static final Pattern NOT_RUN =
      Pattern.compile(
          "(?i)(.*/)?(tests?|spec|__tests__|e2e|mocks?|docs?|examples?|samples?|fixtures|testdata|hack"
              + "|scripts|tools|vendor|node_modules|dist)/.*|.*[._-](test|spec)\\.\\w+"
              + "|(.*/)?test_[^/]*");

  private static final GuardedPattern GO_MAIN =
      new GuardedPattern("(?m)^package main\\b", "package main");

  /** Larger files are not searched, which bounds the time. */
  private static final long MAX_FILE_BYTES = 100_000;

  /**
   * What shows a server in one language: the paths of the files to search, and the code to find.
   */
  private record Sign(Pattern file, GuardedPattern code) {
    Sign(String path, String code, String... words) {
      this(Pattern.compile(path), new GuardedPattern(code, words));
    }
  }

  private final FileIndex files;
  private final Set<String> moduleFolders;
  private final List<SourceFile> dockerfiles;

  ModulesThatStartServers(FileIndex files, Set<String> moduleFolders) {
    this.files = files;
    this.moduleFolders = moduleFolders;
    this.dockerfiles =
        files.below("").stream()
            .filter(file -> file.name().toLowerCase(Locale.ROOT).contains("dockerfile"))
            .toList();
  }

  /**
   * Returns the source file that opens a port. It is empty for libraries and tests, and for a
   * module that an outer Dockerfile may build, because the container of that image is the component
   * then.
   */
  Optional<SourceLocation> at(Module module) {
    for (BuildModule build : module.builds()) {
      Sign sign = SIGNS.get(build.tool());
      if (sign != null
          && !module.isForTests()
          && !mayBeInImage(module)
          && !isPackageOrWorkspaceRoot(build)) {
        List<SourceFile> sources = sources(module, sign);
        // A Go module with several main packages is not one application.
        if (build.tool() != BuildTool.GO || countMainPackages(sources) == 1) {
          return sources.stream()
              .filter(file -> sign.code().matcher(file.text().orElse("")).find())
              .map(file -> SourceLocation.startOf(file.path()))
              .findFirst();
        }
      }
    }
    return Optional.empty();
  }

  /** Installable packages and workspace roots are not servers. */
  private boolean isPackageOrWorkspaceRoot(BuildModule build) {
    return build.packaging().equals("workspaces")
        || files.has(RepositoryPath.join(build.folder(), "setup.py"));
  }

  /**
   * Whether a Dockerfile outside the module may build it: one in a folder above it, or one that
   * mentions it.
   */
  private boolean mayBeInImage(Module module) {
    String modulePrefix = module.folder() + "/";
    return dockerfiles.stream()
        .filter(file -> !file.path().startsWith(modulePrefix))
        .anyMatch(
            file ->
                file.folder().isEmpty()
                    || modulePrefix.startsWith(file.folder() + "/")
                    || file.text().orElse("").contains(module.folderName()));
  }

  private List<SourceFile> sources(Module module, Sign sign) {
    return files.below(module.folder()).stream()
        .filter(file -> sign.file().matcher(file.path()).matches() && file.size() <= MAX_FILE_BYTES)
        .filter(file -> nearestModuleFolder(file).equals(module.folder()))
        .filter(file -> !NOT_RUN.matcher(file.path()).matches())
        .toList();
  }

  private String nearestModuleFolder(SourceFile file) {
    String folder = file.folder();
    while (!folder.isEmpty() && !moduleFolders.contains(folder)) {
      folder = RepositoryPath.folder(folder);
    }
    return folder;
  }

  private static long countMainPackages(List<SourceFile> sources) {
    return sources.stream()
        .filter(file -> GO_MAIN.matcher(file.text().orElse("")).find())
        .map(SourceFile::folder)
        .distinct()
        .count();
  }
}
