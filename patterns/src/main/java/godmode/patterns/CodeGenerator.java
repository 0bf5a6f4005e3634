package godmode.patterns;

import freemarker.core.UndefinedOutputFormat;
import godmode.templates.FreemarkerTemplateLoader;
import godmode.templates.code.Flavour;
import godmode.templates.code.Pattern;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javax.lang.model.SourceVersion;

/**
 * Generates the files of patterns.
 *
 * @param packageName where classes are
 * @param members the cluster size; odd, because one more member tolerates no additional failure
 * @param name the cluster's name; if empty, it is named after its product
 * @param zones that a cluster is spread over
 * @param leftOut mechanisms to omit, so that tests can prove that their absence is detected
 */
public record CodeGenerator(
    String packageName, int members, Optional<String> name, Zones zones, Set<String> leftOut) {
  /** The most members, beyond which a majority only gets slower. */
  public static final int MEMBERS_MAX = 7;

  /** The default number of racks: one for each of three replicas. */
  private static final int RACKS_STANDARD = 3;

  /** A file, relative to the root of a project, with slashes. */
  public record SourceFile(String path, String text) {}

  /**
   * A group of members that may fail together.
   *
   * @param zone empty if no zones were named
   */
  public record Rack(String name, int members, String zone) {}

  /** The model for templates. */
  public static final class Facts {
    private final CodeGenerator code;

    Facts(CodeGenerator code) {
      this.code = code;
    }

    /** The package of the file. */
    public String packageName() {
      return code.packageName;
    }

    /** How many members a cluster has. */
    public int members() {
      return code.members;
    }

    /** How many failed members it tolerates. */
    public int spare() {
      return (code.members - 1) / 2;
    }

    /** The cluster's name; by default that of its technology. */
    public String name(String technology) {
      return code.name.orElse(technology);
    }

    /** The number of zones; 0 if not specified. */
    public int zones() {
      return code.zones.count();
    }

    /** One non-empty rack per zone, with the members spread as evenly as possible. */
    public List<Rack> racks() {
      int wanted = zones() == 0 ? RACKS_STANDARD : zones();
      int racks = Math.min(wanted, members());
      List<String> names = code.zones.names();
      return IntStream.range(0, racks)
          .mapToObj(
              n ->
                  new Rack(
                      "rack" + (n + 1),
                      (members() + racks - 1 - n) / racks,
                      names.isEmpty() ? "" : names.get(n)))
          .toList();
    }

    /** Whether this mechanism is generated. */
    public boolean kept(String mechanism) {
      return !code.leftOut.contains(mechanism);
    }
  }

  public CodeGenerator {
    leftOut = Set.copyOf(leftOut);
    if (!isPackage(packageName)) {
      throw new IllegalArgumentException("'" + packageName + "' is no name of a package");
    }
    if (!isMembership(members)) {
      throw new IllegalArgumentException(members + " members");
    }
  }

  /** Uses default cluster names and an unspecified number of zones. */
  public CodeGenerator(String packageName, int members, Set<String> leftOut) {
    this(packageName, members, Optional.empty(), Zones.ANY, leftOut);
  }

  /** Every mechanism, classes in this package, clusters of so many members. */
  public static CodeGenerator in(String packageName, int members) {
    return new CodeGenerator(packageName, members, Set.of());
  }

  /** Whether it is a valid Java package name. */
  public static boolean isPackage(String name) {
    return SourceVersion.isName(name, SourceVersion.RELEASE_17);
  }

  /** Whether it is a supported cluster size: 3, 5 or 7. */
  public static boolean isMembership(int members) {
    return members >= 3 && members <= MEMBERS_MAX && members % 2 == 1;
  }

  /**
   * The code and its tests, or the files to deploy.
   *
   * @param flavour one of the pattern's
   */
  public List<SourceFile> of(Pattern pattern, Flavour flavour) {
    FreemarkerTemplateLoader templates =
        new FreemarkerTemplateLoader(CodeGenerator.class, UndefinedOutputFormat.INSTANCE);
    return pattern.in(flavour).files().stream()
        .map(
            file ->
                new SourceFile(
                    folder(pattern, flavour, file) + file,
                    templates.render(pattern.template(flavour, file), new Facts(this))))
        .toList();
  }

  private String folder(Pattern pattern, Flavour flavour, String file) {
    return switch (flavour) {
      case JAVA, SPRING -> {
        String set = "src/" + (flavour.isTest(file) ? "test/" : "main/");
        String kind = file.endsWith(".java") ? "java/" : "resources/";
        yield set + kind + packageName.replace('.', '/') + "/";
      }
      case PYTHON -> "";
      case GO -> pattern.name().replace("-", "") + "/";
      case DEPLOYMENT -> "deploy/" + pattern.name() + "/";
    };
  }
}
