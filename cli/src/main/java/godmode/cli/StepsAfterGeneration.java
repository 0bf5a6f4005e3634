package godmode.cli;

import godmode.patterns.BuildFiles;
import godmode.patterns.CodeGenerator;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import godmode.templates.text.WrappedMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the manual steps that remain after code generation.
 *
 * @param folder the project directory into which the code was generated
 * @param flavour the language or framework of the generated code
 * @param patterns the generated patterns, such as an outbox, in the order of the request
 * @param files the generated files of all patterns
 */
record StepsAfterGeneration(
    GeneratedCodeFolder folder,
    Flavour flavour,
    List<Pattern> patterns,
    List<CodeGenerator.SourceFile> files) {
  private static final int COLUMNS = 80;

  /** Libraries, tables, how to run it, and what must be known; a paragraph each. */
  String text() throws IOException {
    List<String> parts = new ArrayList<>();
    libraries().ifPresent(parts::add);
    paths(path -> path.endsWith(".sql"))
        .forEach(path -> parts.add(path + " creates its table; add it to your migrations.\n"));
    String commands = Stream.concat(tests().stream(), deployment()).collect(Collectors.joining());
    if (!commands.isEmpty()) {
      parts.add("Next:\n" + commands);
    }
    for (Pattern pattern : patterns) {
      pattern
          .caution()
          .map(caution -> WrappedMessage.paragraph(pattern.name() + ": " + caution + ".", COLUMNS))
          .ifPresent(parts::add);
    }
    return parts.stream().map(part -> "\n" + part).collect(Collectors.joining());
  }

  private List<Pattern> patternsWithCode() {
    return patterns.stream().filter(pattern -> pattern.flavours().contains(flavour)).toList();
  }

  /**
   * The paragraph about libraries that the build file lacks; a parent or another module may still
   * provide them. Only Java code needs any.
   */
  private Optional<String> libraries() throws IOException {
    // A generated pom.xml already lists the libraries.
    if (!flavour.isJava()
        || patternsWithCode().isEmpty()
        || paths("pom.xml"::equals).findAny().isPresent()) {
      return Optional.empty();
    }
    BuildFiles needed = BuildFiles.of(patternsWithCode(), flavour);
    Optional<String> gradleBuild = gradleBuildText();
    if (gradleBuild.isPresent()) {
      return text(
          needed.missingFrom(gradleBuild.get()),
          "dependencies of your Gradle build",
          BuildFiles::gradle);
    }
    String pom = folder.text("pom.xml").orElse("");
    return text(needed.missingFrom(pom), "<dependencies> of your pom.xml", BuildFiles::maven);
  }

  private static Optional<String> text(
      BuildFiles missing, String buildSection, Function<BuildFiles, String> format) {
    return missing.libraries().isEmpty()
        ? Optional.empty()
        : Optional.of("Needed in the " + buildSection + ":\n" + format.apply(missing));
  }

  private Optional<String> gradleBuildText() throws IOException {
    return folder.text("build.gradle", "build.gradle.kts");
  }

  /** The command that runs the tests that came along. */
  private Optional<String> tests() throws IOException {
    List<String> tests =
        paths(path -> flavour.isTest(path.substring(path.lastIndexOf('/') + 1))).toList();
    if (tests.isEmpty()) {
      return Optional.empty();
    }
    String names =
        tests.stream()
            // "src/test/java/LockTest.java" becomes "LockTest".
            .map(path -> path.substring(path.lastIndexOf('/') + 1).replaceFirst("\\..*", ""))
            .collect(Collectors.joining(flavour.isJava() ? "," : " "));
    String command =
        switch (flavour) {
          case JAVA, SPRING ->
              gradleBuildText().isPresent() ? "gradle test" : "mvn test -Dtest=" + names;
          case PYTHON -> "python3 -m unittest " + names;
          case GO ->
              tests.stream()
                  .map(path -> "./" + path.substring(0, path.lastIndexOf('/')))
                  .distinct()
                  .collect(Collectors.joining(" ", "go test ", ""));
          case DEPLOYMENT -> throw new IllegalStateException("it has no tests");
        };
    return Optional.of("  " + changeDirectoryPrefix() + command + "\n");
  }

  private String changeDirectoryPrefix() {
    String path = folder.root().toString();
    return path.isEmpty() ? "" : "cd " + path + " && ";
  }

  private Stream<String> deployment() {
    return patterns.stream()
        .filter(pattern -> pattern.flavours().contains(Flavour.DEPLOYMENT))
        .map(
            pattern -> {
              List<String> fileNames = pattern.in(Flavour.DEPLOYMENT).files();
              String directory = folder.root().resolve("deploy/" + pattern.name()).toString();
              // The first lines of experiment.sh are its instructions.
              String command =
                  fileNames.contains("experiment.sh")
                      ? "head -n 9 " + directory + "/experiment.sh  # how to run it"
                      : fileNames.contains("compose.yaml")
                          ? "docker compose -f " + directory + "/compose.yaml up -d --wait"
                          : "kubectl apply -f " + directory;
              return "  " + command + "\n";
            });
  }

  private Stream<String> paths(Predicate<String> isWanted) {
    return files.stream().map(CodeGenerator.SourceFile::path).filter(isWanted);
  }
}
