package godmode.formats;

import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains a missing path by the Git submodule that should hold it. */
public final class GitSubmodules {

  /**
   * Matches a line of {@code .gitmodules} such as {@code path = charts/common}; group 1 is the
   * folder.
   */
  private static final Pattern PATH = Pattern.compile("(?m)^[ \\t]*+path[ \\t]*+=(.*)$");

  private GitSubmodules() {}

  /**
   * What follows the name of something that was not found at a path: the cause and the remedy.
   * Empty if no submodule holds the path, or if that submodule has files.
   */
  public static Optional<String> whyMissing(RepositorySnapshot snapshot, String path) {
    return PATH.matcher(snapshot.file(".gitmodules").flatMap(SourceFile::text).orElse(""))
        .results()
        .map(match -> match.group(1).strip())
        .filter(folder -> (path + "/").startsWith(folder + "/"))
        .findFirst()
        .filter(folder -> isEmpty(snapshot, folder + "/"))
        .map(
            folder ->
                " is in the Git submodule "
                    + folder
                    + ", which is not checked out; run git submodule update --init");
  }

  private static boolean isEmpty(RepositorySnapshot snapshot, String prefix) {
    return snapshot.files().stream().noneMatch(file -> file.path().startsWith(prefix));
  }
}
