package godmode.patterns;

import freemarker.core.XMLOutputFormat;
import godmode.templates.FreemarkerTemplateLoader;
import godmode.templates.code.Flavour;
import godmode.templates.code.Library;
import godmode.templates.code.Pattern;
import godmode.templates.code.Scope;
import godmode.templates.code.Versions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The build configuration that generated Java code needs.
 *
 * @param spring whether it is a Spring Boot project, which manages most versions itself
 * @param libraries each once
 */
public record BuildFiles(boolean spring, List<Library> libraries) {
  /** The model for templates. */
  public record Facts(BuildFiles build, String packageName, String name) {
    /** Whether it is a project for Spring Boot. */
    public boolean spring() {
      return build.spring;
    }

    /** What its classes and its tests need. */
    public List<Library> libraries() {
      return build.libraries;
    }

    /** The version that our own build uses. */
    public String version(String of) {
      return Versions.of(of);
    }
  }

  public BuildFiles {
    libraries = List.copyOf(libraries);
  }

  /**
   * What these patterns need, and their tests.
   *
   * @param flavour one of Java
   */
  public static BuildFiles of(List<Pattern> patterns, Flavour flavour) {
    boolean spring = flavour == Flavour.SPRING;
    Library tests =
        Library.of(
            spring
                ? "org.springframework.boot:spring-boot-starter-test"
                : "org.junit.jupiter:junit-jupiter",
            Scope.TEST);
    Stream<Library> needed =
        patterns.stream().flatMap(pattern -> pattern.in(flavour).libraries().stream());
    // first, because a test library may bring an older JUnit and the first one wins
    return new BuildFiles(spring, Stream.concat(Stream.of(tests), needed).distinct().toList());
  }

  /** The dependencies that a build file does not yet declare. */
  public BuildFiles missingFrom(String file) {
    return new BuildFiles(spring, libraries.stream().filter(one -> !names(file, one)).toList());
  }

  private static boolean names(String file, Library library) {
    String artifact = java.util.regex.Pattern.quote(library.artifact());
    String parts = library.group().equals("org.junit.jupiter") ? "(-api)?" : "";
    return java.util.regex.Pattern.compile("(?<![\\w.-])" + artifact + parts + "(?![\\w.-])")
        .matcher(file)
        .find();
  }

  /** The {@code pom.xml} of a project that has nothing but this. */
  String pom(String packageName, String name) {
    return filled("pom.xml.ftl", packageName, name);
  }

  /** For {@code <dependencies>} of a {@code pom.xml}. */
  public String maven() {
    return filled("dependencies.ftl", "", "");
  }

  private String filled(String template, String packageName, String name) {
    return new FreemarkerTemplateLoader(BuildFiles.class, XMLOutputFormat.INSTANCE)
        .render("project/" + template, new Facts(this, packageName, name));
  }

  /** For {@code dependencies} of a {@code build.gradle} or {@code build.gradle.kts}. */
  public String gradle() {
    return libraries.stream().map(this::gradle).collect(Collectors.joining());
  }

  private String gradle(Library library) {
    String version = spring && library.comesWithSpringBoot() ? "" : ":" + library.version();
    return "    " + library.scope().gradle() + "(\"" + library.name() + version + "\")\n";
  }
}
