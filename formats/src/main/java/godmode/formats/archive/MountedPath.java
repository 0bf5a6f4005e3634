package godmode.formats.archive;

import godmode.core.fact.SourceLocation;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path under which readers see a file of a downloaded chart, such as {@code
 * apps/db.yaml!12:7!etcd-1.2.0/values.yaml}. It begins with the place that refers to the chart, so
 * that reports can cite that place, and names nothing on disk, so that no fix can edit it.
 *
 * @param reference where the repository refers to the chart
 * @param inside the folder of the chart, and the path below it
 */
public record MountedPath(SourceLocation reference, String inside) {

  /**
   * Matches such a path; the groups are the file, line and column of the reference, and the path
   * inside the chart.
   */
  private static final Pattern MOUNTED =
      Pattern.compile("(?s)(.+?)!([1-9]\\d{0,8}):([1-9]\\d{0,8})!(.+)");

  /** The folder for a chart. One that another download refers to stands beside that one. */
  public static String folder(SourceLocation at, String name) {
    SourceLocation repositoryPlace = inRepository(at);
    return repositoryPlace.file()
        + "!"
        + repositoryPlace.line()
        + ":"
        + repositoryPlace.column()
        + "!"
        + name;
  }

  /** Empty for a path of the repository. */
  public static Optional<MountedPath> of(String path) {
    return Optional.of(path)
        .filter(text -> text.indexOf('!') >= 0)
        .map(MOUNTED::matcher)
        .filter(Matcher::matches)
        .map(
            parts ->
                new MountedPath(
                    new SourceLocation(
                        parts.group(1),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3))),
                    parts.group(4)));
  }

  /** For a place in a download, the user's value that it prints, or else the reference. */
  public static SourceLocation inRepository(SourceLocation at) {
    SourceLocation cited = at.cited();
    return of(cited.file())
        .map(mounted -> of(at.file()).isPresent() ? mounted.reference() : at.withoutOrigins())
        .orElseGet(() -> of(at.file()).isPresent() ? cited : at);
  }
}
