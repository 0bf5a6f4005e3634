package godmode.dev;

import godmode.patterns.PatternRegistry;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Does what a person would: generates each pattern in Java into an empty folder, and runs its tests
 * with Maven, with no library but those that the project got: {@code dev/run TryPatterns
 * path/to/folder [godmode]}.
 *
 * <p>Not a part of the build, which would take minutes more: run it after a change of versions or
 * of what patterns need. Libraries that are not there yet are loaded from Maven Central.
 */
public final class TryPatterns {
  private TryPatterns() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path folder = Path.of(arguments[0]);
    String godmode = arguments.length > 1 ? arguments[1] : "./godmode";
    List<String> projects = new ArrayList<>();
    for (Pattern pattern : PatternRegistry.onClassPath()) {
      // A flavour is a target in which a pattern can be generated, such as plain Java or Spring.
      for (Flavour flavour : pattern.flavours()) {
        if (flavour.isJava()) {
          projects.add(generateProject(folder, godmode, pattern.name(), flavour.word()));
        }
      }
    }
    StringBuilder pom = new StringBuilder("<project><modelVersion>4.0.0</modelVersion>");
    pom.append("<groupId>tried</groupId><artifactId>patterns</artifactId><version>1</version>");
    pom.append("<packaging>pom</packaging><modules>");
    projects.forEach(project -> pom.append("<module>").append(project).append("</module>"));
    Files.writeString(folder.resolve("pom.xml"), pom.append("</modules></project>\n"));
    System.exit(run(List.of("mvn", "-B", "-ntp", "-fae", "-f", folder.toString(), "test")));
  }

  private static String generateProject(Path folder, String godmode, String name, String flavour)
      throws IOException, InterruptedException {
    String project = name + "-" + flavour;
    List<String> command =
        new ArrayList<>(
            List.of(godmode, "generate", name, "--out", folder.resolve(project).toString()));
    // Plain Java needs no option.
    if (flavour.equals("spring")) {
      command.add("--spring");
    }
    if (run(command) != 0) {
      throw new IOException(command + " failed");
    }
    return project;
  }

  private static int run(List<String> command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }
}
