package godmode.engine.files;

import godmode.engine.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Checks that a file is inside the reviewed directory and that no symbolic link leads out of it.
 */
public final class PathContainmentCheck {
  private PathContainmentCheck() {}

  /**
   * Returns the absolute path of a file, which need not exist yet.
   *
   * @param root a real path
   * @param path relative to the root
   * @throws UserError if a symbolic link leads out of the root, or nowhere
   */
  public static Path resolve(Path root, String path) throws IOException {
    Path file = root.resolve(path).normalize();
    Path nearestExisting = file;
    while (!Files.exists(nearestExisting, LinkOption.NOFOLLOW_LINKS)) {
      nearestExisting = parent(nearestExisting, root);
    }
    // Only a broken link exists itself, but not when links are followed.
    if (!Files.exists(nearestExisting)) {
      throw new UserError(
          root.relativize(nearestExisting) + " is a broken symbolic link; remove it");
    }
    if (!file.startsWith(root) || !nearestExisting.toRealPath().startsWith(root)) {
      throw new UserError(
          path
              + " leads out of the reviewed directory through a symbolic link; nothing is read or"
              + " written there: put a folder or file in its place");
    }
    return file;
  }

  private static Path parent(Path path, Path root) {
    Path parent = path.getParent();
    return parent == null ? root : parent;
  }
}
