package godmode.detectors.deploy.compose;

import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.formats.compose.ComposeBuild;
import godmode.formats.compose.ComposeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the repository files that a container can see: its mounts and its build context. A build
 * context that several services share is attributed to none of them.
 */
final class FilesVisibleToContainer {
  private static final int FILES_MAX = 2000;
  private static final char AFTER_SLASH = '/' + 1;

  private final AnalyzedComposeProject project;
  private final RepositorySnapshot snapshot;

  FilesVisibleToContainer(AnalyzedComposeProject project, RepositorySnapshot snapshot) {
    this.project = project;
    this.snapshot = snapshot;
  }

  /** Sorted by path. */
  List<SourceFile> of(Container container) {
    List<String> roots = new ArrayList<>();
    for (ComposeMount mount : container.files().mounts()) {
      if (mount.type().equals("bind")) {
        String folder = mount.folder() + "/";
        ServiceSettings.path(folder, mount.source())
            .filter(p -> !p.isEmpty())
            .ifPresent(roots::add);
      }
    }
    folder(container).filter(this::isOfOne).ifPresent(roots::add);
    TreeMap<String, SourceFile> found = new TreeMap<>();
    for (String root : roots) {
      below(root).forEach(file -> found.put(file.path(), file));
    }
    return found.values().stream().limit(FILES_MAX).toList();
  }

  /** The file at a path, or those in the folder; all files are sorted by their paths. */
  private List<SourceFile> below(String root) {
    List<SourceFile> files = snapshot.files();
    int at = first(root);
    return at < files.size() && files.get(at).path().equals(root)
        ? List.of(files.get(at))
        : files.subList(first(root + "/"), first(root + AFTER_SLASH));
  }

  /** Where the first file is that does not come before a path. */
  private int first(String path) {
    int from = 0;
    int to = snapshot.files().size();
    while (from < to) {
      int middle = (from + to) / 2;
      if (snapshot.files().get(middle).path().compareTo(path) < 0) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  private boolean isOfOne(String folder) {
    return project.containers().stream()
            .flatMap(container -> folder(container).stream())
            .filter(other -> other.equals(folder))
            .count()
        == 1;
  }

  /** Where the Dockerfile lies, which says more than a context that is the whole repository. */
  private static Optional<String> folder(Container container) {
    return container
        .service()
        .build()
        .flatMap(ComposeBuild::dockerfile)
        .map(path -> path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : "")
        .filter(folder -> !folder.isEmpty());
  }
}
