package godmode.core.evidence;

import java.util.List;
import java.util.Set;

/** Paths of folders, without a slash at the end; the root is empty. */
final class FolderPaths {
  /** Conventional folder names that every project uses. */
  private static final Set<String> USUAL =
      Set.of(
          "build",
          "chart",
          "charts",
          "compose",
          "config",
          "deploy",
          "deployment",
          "deployments",
          "docker",
          "docker-compose",
          "environments",
          "helm",
          "infra",
          "infrastructure",
          "k8s",
          "kubernetes",
          "main",
          "manifests",
          "overlays",
          "resources",
          "src",
          "templates");

  private FolderPaths() {}

  /** Whether a folder name is conventional, and so does not identify its contents. */
  static boolean isUsual(String name) {
    return USUAL.contains(ScopedComponentName.fold(name));
  }

  /** The folder of a file. */
  static String of(String file) {
    int slash = file.lastIndexOf('/');
    return slash < 0 ? "" : file.substring(0, slash);
  }

  /**
   * Whether one folder is inside the other, at any depth. The root contains nothing for this
   * purpose.
   */
  static boolean isBelow(String folder, String ancestor) {
    return !ancestor.isEmpty()
        && folder.length() > ancestor.length()
        && folder.charAt(ancestor.length()) == '/'
        && folder.startsWith(ancestor);
  }

  /** The deepest folder that holds all of them; the root for none. */
  static String common(List<String> folders) {
    if (folders.isEmpty()) {
      return "";
    }
    String common = folders.get(0);
    for (String folder : folders) {
      while (!common.isEmpty() && !folder.equals(common) && !isBelow(folder, common)) {
        common = of(common);
      }
    }
    return common;
  }

  /** The number of leading path segments that they share. */
  static int shared(String one, String other) {
    int shared = 0;
    for (int at = 0; ; at++) {
      boolean ends = at == one.length() || one.charAt(at) == '/';
      if (ends != (at == other.length() || other.charAt(at) == '/')) {
        return shared;
      }
      shared += ends && at > 0 ? 1 : 0;
      if (at == one.length() || at == other.length() || one.charAt(at) != other.charAt(at)) {
        return shared;
      }
    }
  }

  /**
   * A name for a folder's contents: its last segment that is not conventional.
   *
   * @param except the name to be disambiguated, which the result must differ from
   */
  static String title(String folder, String except) {
    String at = folder;
    while (!at.isEmpty()) {
      String last = at.substring(at.lastIndexOf('/') + 1);
      if (!USUAL.contains(ScopedComponentName.fold(last)) && !last.equalsIgnoreCase(except)) {
        return last;
      }
      at = of(at);
    }
    return folder.substring(folder.lastIndexOf('/') + 1);
  }
}
