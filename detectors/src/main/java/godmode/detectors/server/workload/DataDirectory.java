package godmode.detectors.server.workload;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an image stores data, from {@code data-directories.tsv}.
 *
 * @param path {@code $HOSTNAME} in it stands for the name of the container
 * @param declared the volume that the image declares itself; empty if none. Without a mount of
 *     exactly this folder a container gets a new, anonymous volume there
 */
public record DataDirectory(String path, String declared) {
  /** Images of PostgreSQL extensions name the version of the server in their tag. */
  private static final Pattern POSTGRES_VERSION = Pattern.compile("(?:.*-)?pg(\\d{1,3})(\\D.*)?");

  /** Four digits are a year, which says nothing about the layout. */
  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,3})(\\D.*)?");

  private static final int ANY = -1;

  /** One line of the table. */
  private record Row(
      List<String> images,
      int from,
      int below,
      DataDirectory directory,
      List<String> settings,
      List<String> refused,
      Optional<Pattern> given) {
    static Row of(String line) {
      String[] cells = line.split("\t", -1);
      return new Row(
          list(cells[0]),
          number(cells[1]),
          number(cells[2]),
          new DataDirectory(cells[3], cells[4].equals("-") ? "" : cells[4]),
          list(cells[5]),
          list(cells[6]),
          Arrays.stream(cells).skip(8).findFirst().map(Pattern::compile));
    }

    private static List<String> list(String cell) {
      return cell.equals("-") ? List.of() : List.of(cell.split(",", -1));
    }

    private static int number(String cell) {
      return cell.equals("-") ? ANY : Integer.parseInt(cell);
    }

    boolean isChosenBy(Map<String, String> environment) {
      return given
          .filter(it -> environment.keySet().stream().anyMatch(it.asMatchPredicate()))
          .isPresent();
    }

    boolean isFor(String image, int version) {
      boolean known = version != ANY || (from == ANY && below == ANY);
      return known
          && images.contains(image)
          && (from == ANY || version >= from)
          && (below == ANY || version < below);
    }
  }

  private static final List<Row> KNOWN = read("data-directories.tsv");

  /**
   * The rows of an image. Variables can replace its configuration file, and its default with it.
   */
  private static List<Row> rows(String image, Map<String, String> environment) {
    List<Row> all = KNOWN.stream().filter(row -> row.images().contains(image)).toList();
    List<Row> chosen = all.stream().filter(row -> row.isChosenBy(environment)).toList();
    return chosen.isEmpty() ? all.stream().filter(row -> row.given().isEmpty()).toList() : chosen;
  }

  /**
   * Where the data of a container is; empty where that is not known.
   *
   * @param image with registry and tag
   * @param environment variables of the container; a value that is not known as it is written
   * @param command the words of its command
   */
  public static Optional<DataDirectory> of(
      String image, Map<String, String> environment, List<String> command) {
    String name = name(image);
    int version = version(image);
    return rows(name, environment).stream()
        .filter(row -> row.isFor(name, version))
        .findFirst()
        .flatMap(row -> row.directory().with(row.settings(), environment, command));
  }

  /**
   * The directories that an image may use.
   *
   * @param directories one for a known version, else one for each version in the table
   * @param isComplete whether no version uses another one
   */
  public record Candidates(List<DataDirectory> directories, boolean isComplete) {
    /** An image that is not in the table. */
    public static final Candidates NONE = new Candidates(List.of(), false);
  }

  /**
   * Where the data of a container may be. A version that refuses to start with its mounts stores
   * nothing, so it is left out.
   *
   * @param mounted the folders at which it has volumes
   */
  public static Candidates candidates(
      String image, Map<String, String> environment, List<String> command, List<String> mounted) {
    if (version(image) != ANY) {
      return new Candidates(of(image, environment, command).stream().toList(), true);
    }
    String name = name(image);
    List<Row> rows = rows(name, environment);
    return new Candidates(
        rows.stream()
            .filter(row -> row.refused().stream().noneMatch(mounted::contains))
            .flatMap(row -> row.directory().with(row.settings(), environment, command).stream())
            .toList(),
        rows.stream().anyMatch(row -> row.below() == ANY));
  }

  private Optional<DataDirectory> with(
      List<String> settings, Map<String, String> environment, List<String> command) {
    for (String setting : settings) {
      Optional<String> given =
          Optional.ofNullable(environment.get(setting)).or(() -> option(setting, command));
      if (given.isPresent()) {
        String value = given.get().replaceFirst("(?<=.)/+$", "");
        return value.matches("/[\\w./@-]*")
            ? Optional.of(new DataDirectory(value, declared))
            : Optional.empty();
      }
    }
    return Optional.of(this);
  }

  private static Optional<String> option(String name, List<String> command) {
    for (int i = 0; i < command.size(); i++) {
      String word = command.get(i);
      if (word.startsWith(name + "=")) {
        return Optional.of(word.substring(name.length() + 1));
      }
      if (word.equals(name)) {
        return Optional.of(i + 1 < command.size() ? command.get(i + 1) : "");
      }
    }
    return Optional.empty();
  }

  /** Whether what a server writes there is on a volume that is mounted at a folder. */
  public boolean isIn(String folder) {
    boolean hidden = declared.startsWith(folder + "/");
    return !hidden && (isBelow(path, folder) || isBelow(folder, path));
  }

  private static boolean isBelow(String path, String folder) {
    return path.equals(folder) || path.startsWith(folder.endsWith("/") ? folder : folder + "/");
  }

  /** Where a volume belongs. One at the folder of a major version is lost with the next. */
  public String mountPoint() {
    return path.matches(Pattern.quote(declared) + "/\\d+/docker") ? declared : path;
  }

  /** Whether a new container with another name begins in an empty folder. */
  public boolean isNamedAfterContainer() {
    return path.contains("$HOSTNAME");
  }

  /** Without registry and tag; images of Docker's own by their name alone. */
  private static String name(String image) {
    String bare = image.replaceFirst("@.*$", "").replaceFirst(":[^/]*$", "");
    List<String> parts = Arrays.asList(bare.split("/", -1));
    boolean host = parts.size() > 1 && parts.get(0).matches("localhost|.*[.:].*");
    String name = String.join("/", host ? parts.subList(1, parts.size()) : parts);
    return name.replaceFirst("^library/", "").replaceFirst("^bitnami(legacy|secure)/", "bitnami/");
  }

  private static int version(String image) {
    String last = image.substring(image.lastIndexOf('/') + 1).replaceFirst("@.*$", "");
    String tag = last.substring(last.indexOf(':') + 1);
    Matcher matcher =
        (POSTGRES_VERSION.matcher(tag).matches() ? POSTGRES_VERSION : VERSION).matcher(tag);
    return last.contains(":") && matcher.matches() ? Integer.parseInt(matcher.group(1)) : ANY;
  }

  private static List<Row> read(String resource) {
    try (InputStream in = DataDirectory.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException(resource + " is not packaged");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#") && !line.startsWith("images\t"))
          .map(Row::of)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
