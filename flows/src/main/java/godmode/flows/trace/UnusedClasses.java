package godmode.flows.trace;

import static godmode.flows.trace.ReferringFileFinder.isTest;
import static godmode.flows.trace.ReferringFileFinder.text;

import godmode.code.libraries.LibraryNames;
import godmode.code.program.AnnotationUse;
import godmode.code.program.JavaType;
import godmode.core.evidence.SourceFile;
import godmode.core.vocabulary.OnlyUser;
import godmode.detectors.app.modules.Modules;
import godmode.formats.ParsedRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds classes that only tests use, or nothing at all: no other source names them and no framework
 * discovers them. The classes of a published library count as used.
 */
public final class UnusedClasses {
  static final LibraryNames WORDS = LibraryNames.of("usage.yaml");

  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;?");
  private static final Pattern EXTENDING_NOTHING =
      Pattern.compile("(?m)^(public |abstract |final )*(class|interface) \\w+\\s*\\{");

  private final Program program;
  private final Modules modules;
  private final ReferringFileFinder files;
  private final Map<String, Optional<OnlyUser>> byFile = new ConcurrentHashMap<>();

  private UnusedClasses(ParsedRepository repository) {
    this.program = Program.of(repository);
    this.modules = Modules.of(repository);
    this.files = ReferringFileFinder.of(repository);
  }

  public static UnusedClasses of(ParsedRepository repository) {
    return repository.shared(UnusedClasses.class, UnusedClasses::new);
  }

  /** The only user of a class; empty if anything else may use it. */
  public Optional<OnlyUser> onlyUser(JavaType type) {
    return byFile.computeIfAbsent(type.at().file(), unused -> find(type));
  }

  private Optional<OnlyUser> find(JavaType type) {
    // Without a build it is unknown what belongs together.
    if (modules.in(type.folder()).isEmpty() || files.isPublished(type.folder())) {
      return Optional.empty();
    }
    boolean plain =
        program.in(type.at().file()).stream()
            .allMatch(
                one -> one.outer().isEmpty() ? isPlain(one, 0) : !one.has(WORDS.all("beans")));
    return plain ? naming(type) : Optional.empty();
  }

  /** Whether no framework runs any part of a class unless code refers to it. */
  private boolean isPlain(JavaType type, int depth) {
    boolean unmarked = type.annotations().stream().allMatch(use -> WORDS.has("plain", use.name()));
    return (unmarked || isIdle(type))
        && type.methods().stream()
            .flatMap(method -> method.annotations().stream())
            .allMatch(use -> WORDS.has("plain", use.name()) || (unmarked && isOfBeans(type, use)))
        && type.methods("main").isEmpty()
        && (depth > 0
            || program.supertypeRefs(type).stream().allMatch(above -> isHarmless(type, above)));
  }

  /** Whether a method's annotation only has an effect in a container. */
  private static boolean isOfBeans(JavaType type, AnnotationUse use) {
    return WORDS.has("of-beans", use.name())
        && type.imports()
            .getOrDefault(use.name(), "")
            .matches("(org\\.springframework|io\\.awspring)\\..*");
  }

  /** Whether a bean can be injected only by its own type, and starts nothing. */
  private static boolean isIdle(JavaType type) {
    return type.supertypes().isEmpty()
        && type.annotations().stream()
            .allMatch(
                use ->
                    use.all().isEmpty()
                        && (WORDS.has("plain", use.name()) || WORDS.has("idle", use.name())))
        && type.methods("new").stream()
            .noneMatch(made -> made.body().any(code -> code.calls(WORDS.all("running"))));
  }

  /** Whether a supertype is not a framework's. It may be an unparsed type of the module itself. */
  private boolean isHarmless(JavaType type, TypeReference above) {
    Optional<JavaType> own = program.resolve(above);
    return WORDS.has("harmless", above.simple())
        || (own.isPresent()
            ? isPlain(own.get(), 1)
            : files.around(type.folder()).stream()
                .filter(file -> file.name().equals(above.simple() + ".java"))
                .anyMatch(file -> EXTENDING_NOTHING.matcher(text(file)).find()));
  }

  private Optional<OnlyUser> naming(JavaType type) {
    List<JavaType> types =
        program.in(type.at().file()).stream().filter(one -> one.outer().isEmpty()).toList();
    boolean tested = false;
    for (SourceFile file : files.around(type.folder())) {
      if (!file.path().equals(type.at().file())
          && types.stream().anyMatch(one -> names(file, one))) {
        if (!isTest(file)) {
          return Optional.empty();
        }
        tested = true;
      }
    }
    return Optional.of(tested ? OnlyUser.TESTS : OnlyUser.NOTHING);
  }

  /** Whether a file means a type by its name: a source of another package has to import it. */
  private static boolean names(SourceFile file, JavaType type) {
    String text = text(file);
    String name = type.name();
    String own = type.packageName();
    // Expressions refer to a bean by its name.
    return (type.has(WORDS.all("idle"))
            && text.contains(Character.toLowerCase(name.charAt(0)) + name.substring(1)))
        || (MethodMentions.of(name, text).calls()
            && (!file.path().endsWith(".java")
                || packageOf(text).equals(own)
                || text.contains(own + "." + name)
                || text.contains(own + ".*")));
  }

  private static String packageOf(String text) {
    Matcher name = PACKAGE.matcher(text);
    return name.find() ? name.group(1) : "";
  }
}
