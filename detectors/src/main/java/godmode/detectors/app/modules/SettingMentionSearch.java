package godmode.detectors.app.modules;

import godmode.core.assembly.evidence.SourceFile;
import godmode.formats.ParsedRepository;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks whether the files of an application mention a setting. */
public final class SettingMentionSearch {

  /** Matches the paths of code, configuration, templates and Dockerfiles. */
  private static final Pattern SOURCES =
      Pattern.compile(
          "(?i).*\\.(java|kt|kts|groovy|scala|js|mjs|cjs|ts|tsx|jsx|vue|py|go|rb|php|rs|cs|ex|exs"
              + "|ya?ml|properties|toml|json|conf|cfg|ini|sh|html|template|tpl)|(.*/)?Dockerfile[^/]*");

  /** Matches the paths of program code only. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?i).*\\.(java|kt|groovy|scala|js|mjs|cjs|jsx|ts|tsx|vue|py|go|rb|php|rs|cs|exs?)");

  /** Sources, without the files that set variables: Compose files and manifests. */
  private static final Pattern READERS =
      Pattern.compile(
          "(?i)(?!.*(compose|stack)[^/]*\\.ya?ml$|(.*/)?(k8s|kubernetes|manifests|helm|charts?)/)("
              + SOURCES.pattern()
              + ")");

  /** Matches the paths of tests, such as {@code tests/db.py} and {@code db.spec.ts}. */
  private static final Pattern TEST =
      Pattern.compile("(.*/)?(tests?|__tests__|e2e)/.*|.*[._-](test|spec)\\.\\w+");

  /**
   * Matches variables that a framework or an agent reads without the application naming them, such
   * as {@code SPRING_DATASOURCE_URL} and .NET's {@code ConnectionStrings__Orders}.
   */
  private static final Pattern FRAMEWORK_VARIABLE =
      Pattern.compile(
          "(?i)(SPRING|QUARKUS|MICRONAUT|EUREKA|MANAGEMENT|ZUUL|SECURITY|OTEL|JAEGER|DD|NEXTAUTH"
              + "|JAVA|HTTPS?)_.*|.*(__|\\.).*");

  /** Larger files are not searched. */
  private static final long MAX_FILE_BYTES = 300_000;

  /** In a larger application, every setting counts as mentioned. */
  private static final int CHARACTERS_MAX = 6_000_000;

  /**
   * Only the letters and digits of a file, in lower case, so that spellings of a name compare
   * equal.
   */
  private record Folded(String text) {
    static String of(SourceFile file) {
      return file.parse(Folded.class, written -> new Folded(fold(written))).text();
    }
  }

  /**
   * The texts of some files.
   *
   * @param mentions caches whether any text contains a folded name, because the same names are
   *     sought for every deployment
   */
  private record Texts(List<SourceFile> all, List<String> folded, Map<String, Boolean> mentions) {
    Texts(List<SourceFile> all) {
      this(all, all.stream().map(Folded::of).toList(), new ConcurrentHashMap<>());
    }

    boolean mention(String name) {
      return mentions.computeIfAbsent(
          fold(name), foldedName -> folded.stream().anyMatch(text -> text.contains(foldedName)));
    }

    /**
     * Whether the name is certainly missing. An empty list means that the folder has no code or too
     * much, which proves nothing.
     */
    boolean lack(String name) {
      return !all.isEmpty() && !mention(name);
    }
  }

  private final ParsedRepository repository;

  /** Caches the texts by folder, excluded file and pattern of paths. */
  private final Map<String, Texts> textsBySearch = new ConcurrentHashMap<>();

  private SettingMentionSearch(ParsedRepository repository) {
    this.repository = repository;
  }

  /** The shared instance for a repository. */
  public static SettingMentionSearch of(ParsedRepository repository) {
    return repository.whole().shared(SettingMentionSearch.class, SettingMentionSearch::new);
  }

  /**
   * Whether an application has code, and none of its files mentions a name in any spelling, such as
   * {@code DATABASE_URL} or {@code databaseUrl}.
   *
   * @param excludedFile the file that sets it
   */
  public boolean isUnused(String folder, String name, String excludedFile) {
    return texts(folder, excludedFile, SOURCES).lack(name);
  }

  /** The same for code alone, because configuration is repeated for each environment. */
  public boolean isUnusedInCode(Collection<String> folders, String name) {
    return folders.stream()
        .allMatch(folder -> texts(folder, /* excludedFile= */ "", CODE).lack(name));
  }

  /**
   * Whether an application reads other addresses by their exact names, and never mentions this
   * variable. The first condition excludes applications that bind variables by convention.
   *
   * @param excludedFile the file that sets the variables
   * @param otherAddressNames the names of the other addresses that the application is given
   */
  public boolean isIgnored(
      Module module, String variable, String excludedFile, List<String> otherAddressNames) {
    if (otherAddressNames.isEmpty() || FRAMEWORK_VARIABLE.matcher(variable).matches()) {
      return false;
    }
    List<Texts> sources =
        folders(module).stream().map(folder -> texts(folder, excludedFile, READERS)).toList();
    return sources.stream().noneMatch(folderTexts -> folderTexts.mention(variable))
        && sources.stream()
            .flatMap(folderTexts -> folderTexts.all().stream())
            .anyMatch(
                file -> otherAddressNames.stream().anyMatch(file.text().orElse("")::contains));
  }

  /** The folders of a module and its libraries. */
  public List<String> folders(Module module) {
    return Stream.concat(Stream.of(module), Modules.of(repository).librariesOf(module).stream())
        .map(Module::folder)
        .toList();
  }

  private Texts texts(String folder, String excludedFile, Pattern pathPattern) {
    return textsBySearch.computeIfAbsent(
        String.join("\n", folder, excludedFile, pathPattern.pattern()),
        unused -> new Texts(find(folder, excludedFile, pathPattern)));
  }

  /** Empty if the folder has no code, or too much. */
  private List<SourceFile> find(String folder, String excludedFile, Pattern pathPattern) {
    String folderPrefix = folder.isEmpty() ? "" : folder + "/";
    List<SourceFile> texts = new ArrayList<>();
    boolean hasCode = false;
    long totalSize = 0;
    for (SourceFile file : repository.files().below(folder)) {
      String path = file.path();
      // The file that sets a setting, and tests, do not show that the application reads it.
      if (!path.equals(excludedFile)
          && pathPattern.matcher(path).matches()
          && file.size() <= MAX_FILE_BYTES
          && !TEST.matcher(path.substring(folderPrefix.length())).matches()) {
        hasCode |= CODE.matcher(path).matches();
        totalSize += file.size();
        if (totalSize > CHARACTERS_MAX) {
          return List.of();
        }
        texts.add(file);
      }
    }
    return hasCode ? List.copyOf(texts) : List.of();
  }

  private static String fold(String text) {
    char[] folded = text.toCharArray();
    int length = 0;
    for (char character : folded) {
      if (Character.isLetterOrDigit(character)) {
        folded[length++] = character;
      }
    }
    return new String(folded, 0, length).toLowerCase(Locale.ROOT);
  }
}
