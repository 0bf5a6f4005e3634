package godmode.detectors.deploy.life;

import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.BundledText;
import godmode.detectors.deploy.unit.DeployedUnit;
import godmode.detectors.deploy.unit.Mount;
import godmode.formats.RepositoryPath;
import godmode.formats.docker.Dockerfile;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the paths at which an application keeps data, by its settings and its image. */
final class WrittenPaths {
  /**
   * One path.
   *
   * @param readings where it may be in the container, the most likely first; relative if the
   *     working directory is unknown
   * @param because a clause that names the setting
   */
  record Written(List<String> readings, String because, Content content, SourceLocation at) {}

  enum Content {
    /** A database file, which instances cannot share. */
    DATABASE,
    /** What users create, and expect from every instance. */
    UPLOADS,
    /** What a proxy gets from a certificate authority. */
    CERTIFICATES,
    OTHER
  }

  /**
   * Matches the address of an SQLite, H2 or DuckDB file. Group 1 is the scheme, and group 2 the
   * path.
   */
  private static final Pattern DATABASE_FILE =
      Pattern.compile(
          "(?i)(jdbc:sqlite:|jdbc:h2:file:|sqlite3?(?:\\+\\w+)?:(?://)?|file:(?://)?|(?:data source|filename)=|)([\\w./-]+)(?:[?;].*)?");

  private static final Pattern DATABASE_ENDING = Pattern.compile(".*\\w\\.(db3?|sqlite3?|duckdb)");
  private static final Pattern DATABASE_NAME =
      Pattern.compile(
          "(?i)(?!.*(geo|test|seed|cache|pgdata)).*(db|database|sqlite|connection|dsn|datasource).*");

  /** Matches the name of a variable for the folder of uploads or other data. */
  private static final Pattern FOLDER_NAME =
      Pattern.compile(
          "(?!.*(TMP|TEMP|CACHE|LOG|URL|XDG|NLTK|TESS|STATIC|MODEL|PUBLIC_))(\\w+_)?(UPLOADS?|MEDIA|ATTACHMENTS?|STORAGE|DATA)_(DIR|DIRECTORY|PATH|FOLDER|ROOT|LOCATION)");

  private static final Pattern OBJECT_STORE =
      Pattern.compile("(?i).*(S3|BUCKET|MINIO|BLOB|CLOUDINARY|LITESTREAM).*");

  private static final Pattern ACME_STORAGE =
      Pattern.compile("--certificates\\w+\\.[\\w-]+\\.acme\\.storage=(/[\\w./-]+)");

  /** Finds the directives by which Caddy requests no certificate, or keeps it elsewhere. */
  private static final Pattern OWN_CERTIFICATES =
      Pattern.compile(
          "(?m)^\\s*(tls (internal|/)|auto_https|local_certs|storage|:80\\b|http://|localhost)");

  private static final List<String[]> IMAGES =
      BundledText.rows(WrittenPaths.class, "kept-paths.tsv").toList();

  private final LivingUnit living;
  private final List<RawSetting> variables;
  private final Optional<String> workdir;

  private WrittenPaths(LivingUnit living) {
    this.living = living;
    this.variables = living.variables();
    this.workdir =
        living
            .field("working_dir")
            .or(() -> living.field("workingDir"))
            .flatMap(ConfigNode::text)
            .or(() -> living.dockerfile().flatMap(Dockerfile::workdir));
  }

  static List<Written> of(LivingUnit living) {
    WrittenPaths paths = new WrittenPaths(living);
    return Stream.of(
            paths.variables.stream().flatMap(it -> paths.ofVariable(it).stream()),
            paths.ofKnownImage(),
            paths.ofDockerfile(),
            paths.ofProxy().stream(),
            FrameworkPaths.of(living, paths.mayUseObjectStore()))
        .flatMap(it -> it)
        .toList();
  }

  private boolean mayUseObjectStore() {
    return Stream.concat(
            variables.stream().map(RawSetting::key),
            living.unit().variables().values().keySet().stream())
        .anyMatch(OBJECT_STORE.asMatchPredicate());
  }

  private Optional<Written> ofVariable(RawSetting variable) {
    String because = variable.key() + " points there";
    Matcher file = DATABASE_FILE.matcher(variable.value());
    if (!file.matches()
        || !living
            .unit()
            .variables()
            .values()
            .getOrDefault(variable.key(), variable.value())
            .equals(variable.value())) {
      return Optional.empty();
    }
    String scheme = file.group(1).toLowerCase(Locale.ROOT);
    String path = file.group(2);
    if (scheme.matches("(jdbc|sqlite).*")
        || (DATABASE_ENDING.matcher(path).matches()
            && DATABASE_NAME.matcher(variable.key()).matches()
            && (path.contains("/") || !scheme.isEmpty() || !path.endsWith(".db")))) {
      return Optional.of(
          new Written(databaseReadings(scheme, path), because, Content.DATABASE, variable.at()));
    }
    return Optional.of(new Written(List.of(resolved(path)), because, Content.OTHER, variable.at()))
        .filter(
            unused ->
                scheme.isEmpty()
                    && path.contains("/")
                    && FOLDER_NAME.matcher(variable.key()).matches()
                    && !mayUseObjectStore());
  }

  private List<String> databaseReadings(String scheme, String path) {
    if (scheme.matches("sqlite.*//") && path.startsWith("/") && !path.startsWith("//")) {
      // After three slashes, SQLAlchemy and Django read a relative path, and other libraries an
      // absolute one.
      List<String> relative = List.of(resolved(path.substring(1)), resolved("instance" + path));
      return living.baseImage().repository().endsWith("python")
          ? relative
          : List.of(resolved(path.startsWith("/.") ? path.substring(1) : path), relative.get(0));
    }
    // Prisma resolves such a path against the folder of its schema.
    return scheme.equals("file:") && !path.startsWith("/")
        ? List.of(resolved(path), resolved("prisma/" + path))
        : List.of(resolved(path));
  }

  private String resolved(String path) {
    String whole = path.startsWith("/") ? path : workdir.map(it -> it + "/" + path).orElse(path);
    return (whole.startsWith("/") ? "/" : "")
        + RepositoryPath.resolve("", whole.replaceFirst("^/+", "")).orElse(whole);
  }

  private Stream<Written> ofKnownImage() {
    DeployedUnit unit = living.unit();
    List<String> settings =
        Stream.concat(
                unit.variables().values().entrySet().stream()
                    .map(it -> it.getKey() + "=" + it.getValue()),
                unit.mounts().stream().map(Mount::path))
            .toList();
    return IMAGES.stream()
        .filter(
            row ->
                !unit.image().isBuilt()
                    && unit.image().repository().matches("(library/)?" + row[0]))
        .filter(
            row ->
                row[3].equals("-")
                    || (!living.hasUnseenVariables()
                        && settings.stream().noneMatch(it -> it.matches(row[3]))))
        .map(
            row ->
                new Written(
                    List.of(row[1]),
                    "its image keeps " + row[2] + " there",
                    Content.UPLOADS,
                    unit.image().at()));
  }

  /** Traefik is told where to keep its certificates, and Caddy gets them if it serves HTTPS. */
  private Optional<Written> ofProxy() {
    DeployedUnit unit = living.unit();
    boolean isPublicCaddy =
        living.baseImage().repository().equals("caddy")
            && unit.declaration().container().itemsAt("ports").stream()
                .anyMatch(it -> it.written().endsWith("443:443"))
            && unit.files().get().stream()
                .filter(it -> it.name().startsWith("Caddyfile"))
                .anyMatch(it -> !OWN_CERTIFICATES.matcher(it.text().get()).find());
    return unit.command().tokens().stream()
        .map(ACME_STORAGE::matcher)
        .filter(Matcher::matches)
        .map(it -> it.group(1))
        .findFirst()
        .or(() -> Optional.of("/data").filter(unused -> isPublicCaddy))
        .map(it -> new Written(List.of(it), "", Content.CERTIFICATES, unit.command().at()));
  }

  private Stream<Written> ofDockerfile() {
    return living.dockerfile().stream()
        .flatMap(it -> it.volumes().stream())
        .filter(
            it ->
                it.written().matches("(/[\\w.-]+)*/(data|db|storage|uploads?|media|attachments)/?")
                    && !mayUseObjectStore())
        .map(
            it ->
                new Written(
                    List.of(resolved(it.written())),
                    "its Dockerfile declares it as a VOLUME",
                    Content.OTHER,
                    it.place()));
  }
}
