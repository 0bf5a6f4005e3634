package godmode.engine.analysis;

import godmode.formats.ParsedRepository;
import godmode.formats.build.BuildModule;
import godmode.formats.compose.ComposeProject;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Derives the system's name from the repository. */
public final class SystemName {
  /** Generic names of root modules, which describe the build and not the system. */
  private static final Pattern STRUCTURE =
      Pattern.compile("(?i)(^|[-_.])(parent|root|aggregator|reactor|pom|build|main)$");

  private SystemName() {}

  /**
   * The name of the topmost Compose project that has one, else the name of the module at the root,
   * else the folder; as a word that can name a file.
   */
  public static String suggest(ParsedRepository repository, String folder) {
    String name = composeName(repository).or(() -> moduleName(repository)).orElse(folder);
    String word =
        name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    return word.isEmpty() ? "system" : word;
  }

  /** Below the root a project's name is that of its folder unless the file says otherwise. */
  private static Optional<String> composeName(ParsedRepository repository) {
    return repository.of(ComposeProject.class).stream()
        .filter(project -> project.folder().isEmpty() && !project.name().isEmpty())
        .map(ComposeProject::name)
        .findFirst();
  }

  /**
   * Without the host and the owner of a Go module, its major version, and the scope of a package.
   */
  private static String own(String module) {
    String plain = module.replaceFirst("/v\\d+$", "");
    return plain.substring(plain.lastIndexOf('/') + 1);
  }

  private static Optional<String> moduleName(ParsedRepository repository) {
    return repository.of(BuildModule.class).stream()
        .filter(module -> module.folder().isEmpty() && !module.name().isEmpty())
        .sorted(Comparator.comparing(module -> module.nameAt().file()))
        .map(module -> STRUCTURE.matcher(own(module.name())).replaceFirst(""))
        .filter(name -> !name.isEmpty())
        .findFirst();
  }
}
