package godmode.engine.revision;

import godmode.core.evidence.RepositorySnapshot;
import godmode.engine.UserError;
import godmode.engine.files.DotGodmodeFolder;
import godmode.engine.git.GitConfigIsolation;
import godmode.engine.revision.WorkTreeComparison.Entry;
import godmode.engine.session.SessionInput;
import godmode.engine.session.SessionRequest;
import godmode.engine.session.SnapshotFactory;
import godmode.formats.InputSnapshot;
import godmode.formats.terraform.InstalledModules;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.jgit.errors.AmbiguousObjectException;
import org.eclipse.jgit.errors.IncorrectObjectTypeException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.errors.RevisionSyntaxException;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.PathFilter;

/**
 * The reviewed directories and files as they were at a revision. They are copied to a temporary
 * folder that mirrors their absolute paths, so that they are read in the same way and within the
 * same limits as the current ones. The work tree and the repository are not changed.
 */
public final class RevisionCheckout implements AutoCloseable {
  /** Larger files would not be read anyway, in bytes. */
  static final long FILE_BYTES_MAX = 5L * 1024 * 1024;

  /** Folders of an installed module's package that no call leads to. */
  private static final Set<String> NO_MODULES =
      Set.of(".git", ".github", "docs", "examples", "test", "tests");

  private final String name;
  private final Path folder;
  private final List<Path> roots = new ArrayList<>();
  private final List<Path> valuesFiles = new ArrayList<>();
  private final Set<Path> folders = new HashSet<>();
  private final Map<Path, String> links = new LinkedHashMap<>();
  private final Optional<RepositorySnapshot> workTree;

  /** The paths that were not copied, because the work tree has them; empty if all were copied. */
  private Optional<NavigableSet<String>> unchanged = Optional.empty();

  private RevisionCheckout(String name, Path folder, Optional<RepositorySnapshot> workTree) {
    this.workTree = workTree;
    this.name = name;
    this.folder = folder;
  }

  /**
   * Copies the input of a request.
   *
   * @param name a branch, a tag, a commit, or an expression such as {@code HEAD~3}
   * @throws UserError if the input is in no repository, or the revision does not exist
   */
  public static RevisionCheckout of(SessionRequest request, String name) throws IOException {
    return of(request, name, Optional.empty());
  }

  /** The same, but of one directory it copies only what differs; see {@link #complete}. */
  public static RevisionCheckout ofDifferences(SessionInput current, String name)
      throws IOException {
    SessionRequest request = current.request();
    boolean isOneDirectory =
        request.roots().size() == 1
            && SnapshotFactory.isWholeDirectories(request.roots())
            && request.valuesFiles().isEmpty();
    return of(
        request,
        name,
        isOneDirectory ? Optional.of(current.files().repository()) : Optional.empty());
  }

  private static RevisionCheckout of(
      SessionRequest request, String name, Optional<RepositorySnapshot> workTree)
      throws IOException {
    GitConfigIsolation.useNone();
    RevisionCheckout revision =
        new RevisionCheckout(name, Files.createTempDirectory("godmode-since-"), workTree);
    try {
      for (Path root : request.roots()) {
        revision.addRoot(root);
      }
      for (Path values : request.valuesFiles()) {
        revision.addValues(values);
      }
      revision.link();
      return revision;
    } catch (InvalidPathException unmappable) {
      revision.close();
      throw new UserError(
          "--since "
              + name
              + ": the locale cannot encode the file name "
              + unmappable.getInput()
              + "; set LC_ALL to a UTF-8 locale, such as C.UTF-8");
    } catch (IOException | RuntimeException failure) {
      revision.close();
      throw failure;
    }
  }

  /** The request with the copies in place of its input. */
  public SessionRequest applyTo(SessionRequest request) {
    return request.at(roots).reading(Optional.empty(), valuesFiles);
  }

  /** The whole revision, given what was read from the copies. */
  public SessionInput complete(SessionInput copies) {
    return unchanged
        .map(
            paths ->
                copies.with(
                    new RevisionOverlay(
                        copies.files().repository(), workTree.orElseThrow(), paths)))
        .orElse(copies);
  }

  /** What did not exist at the revision becomes an empty directory or file. */
  private void addRoot(Path root) throws IOException {
    Path target = mirror(root);
    roots.add(target);
    if (Files.isDirectory(root)) {
      Files.createDirectories(target);
    } else {
      Files.write(target, new byte[0]);
    }
    if (!copy(root.toRealPath(), target)) {
      throw new UserError(
          "--since "
              + name
              + ": "
              + root.toRealPath()
              + " is not in a Git repository; use --baseline instead");
    }
    if (Files.isDirectory(root) && unchanged.isEmpty()) {
      for (Path copied : List.copyOf(folders)) {
        if (copied.startsWith(target)) {
          Path installed =
              root.toRealPath().resolve(target.relativize(copied)).resolve(InstalledModules.FOLDER);
          copyInstalled(installed, copied.resolve(InstalledModules.FOLDER));
        }
      }
    }
  }

  /**
   * Git lacks Terraform's installed modules, and without them the revisions would always differ.
   */
  private static void copyInstalled(Path installed, Path target) throws IOException {
    if (!Files.isDirectory(installed)
        || !installed.toRealPath().equals(installed)
        || Files.exists(target)) {
      return;
    }
    Files.walkFileTree(
        installed,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            if (NO_MODULES.contains(directory.getFileName().toString())
                && !installed.equals(directory.getParent())) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectories(target.resolve(installed.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (attributes.isRegularFile()
                && attributes.size() <= FILE_BYTES_MAX
                && Files.isReadable(file)) {
              Files.copy(file, target.resolve(installed.relativize(file)));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
            return FileVisitResult.CONTINUE; // The current revision cannot read it either.
          }
        });
  }

  /** A values file that the revision does not have, such as a generated one, stays as it is. */
  private void addValues(Path values) throws IOException {
    Path target = mirror(values);
    valuesFiles.add(target);
    copy(values.toRealPath(), target);
    if (!Files.exists(target)) {
      Files.copy(values, target);
    }
  }

  private Path mirror(Path path) throws IOException {
    if (SnapshotFactory.isStandardInput(path)
        || !(Files.isDirectory(path) || Files.isRegularFile(path))) {
      throw new UserError("--since cannot compare piped input; name a file or a directory");
    }
    Path real =
        Files.isDirectory(path)
            ? path.toRealPath()
            : InputSnapshot.directoryOf(path).resolve(path.getFileName());
    Path target = folder.resolve("root");
    for (Path part : real) {
      target = target.resolve(part);
    }
    Files.createDirectories(target.getParent());
    return target;
  }

  /** Copies a directory or a file; false if it is in no repository. */
  private boolean copy(Path real, Path target) throws IOException {
    FileRepositoryBuilder builder = new FileRepositoryBuilder().findGitDir(real.toFile());
    if (builder.getGitDir() == null) {
      return false;
    }
    try (Repository repository = builder.setMustExist(true).build()) {
      if (repository.isBare()) {
        throw new UserError("--since " + name + ": " + real + " is in a bare repository");
      }
      Path top = repository.getWorkTree().toPath().toRealPath();
      String below = top.relativize(real).toString().replace('\\', '/');
      List<Entry> entries = entries(repository, commit(repository), below, Files.isDirectory(real));
      if (workTree.isPresent()) {
        unchanged = WorkTreeComparison.unchanged(entries, repository, real, workTree.get());
        // The configuration, the design record and the lock file are read from the copy.
        unchanged.ifPresent(
            paths -> paths.removeIf(it -> it.startsWith(DotGodmodeFolder.FOLDER + "/")));
      }
      for (Entry entry : entries) {
        if (unchanged.isEmpty() || !unchanged.get().contains(entry.path())) {
          write(repository, entry, target);
        }
      }
      return true;
    } catch (MissingObjectException absent) {
      throw new UserError(
          "--since "
              + name
              + ": the repository is incomplete; fetch it without --filter and --depth");
    }
  }

  private ObjectId commit(Repository repository) throws IOException {
    try {
      ObjectId commit = repository.resolve(name + "^{commit}");
      if (commit != null) {
        return commit;
      }
    } catch (AmbiguousObjectException several) {
      throw new UserError(
          "--since " + name + " matches several commits; use more digits of its ID");
    } catch (RevisionSyntaxException
        | IncorrectObjectTypeException
        | MissingObjectException unknown) {
      throw unknown(repository);
    }
    throw unknown(repository);
  }

  private UserError unknown(Repository repository) throws IOException {
    String start = "--since " + name + ": commit not found; ";
    if (Files.exists(repository.getCommonDirectory().toPath().resolve("shallow"))) {
      return new UserError(
          start
              + "it is a shallow clone: fetch the history (fetch-depth: 0, or git fetch"
              + " --unshallow)");
    }
    boolean remote =
        name.matches("[\\w./-]+") && repository.resolve("refs/remotes/origin/" + name) != null;
    return new UserError(
        start + (remote ? "did you mean origin/" + name + "?" : "use a branch, a tag or a commit"));
  }

  /** The files and links of a commit below a path; one entry without a path for a single file. */
  private static List<Entry> entries(
      Repository repository, ObjectId commit, String below, boolean directory) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (RevWalk commits = new RevWalk(repository);
        TreeWalk files = new TreeWalk(repository)) {
      files.addTree(commits.parseTree(commit));
      files.setRecursive(true);
      if (!below.isEmpty()) {
        files.setFilter(PathFilter.create(below));
      }
      while (files.next()) {
        String path = files.getPathString();
        if (path.equals(below) == directory || files.getFileMode(0).equals(FileMode.GITLINK)) {
          continue; // a file has become a directory or the reverse, or it is a submodule
        }
        String relative = directory ? path.substring(below.isEmpty() ? 0 : below.length() + 1) : "";
        if (!directory || isPlain(relative)) {
          entries.add(new Entry(relative, files.getFileMode(0), files.getObjectId(0)));
        }
      }
    }
    return entries;
  }

  private void write(Repository repository, Entry entry, Path target) throws IOException {
    Path place = target.resolve(entry.path()).normalize();
    if (!place.startsWith(target)) {
      return;
    }
    ObjectLoader blob = repository.open(entry.id());
    if (entry.isLink()) {
      links.put(place, new String(blob.getBytes(), StandardCharsets.UTF_8));
      return;
    }
    if (folders.add(place.getParent())) {
      Files.createDirectories(place.getParent());
    }
    if (blob.getSize() <= FILE_BYTES_MAX) {
      Files.write(place, blob.getBytes());
    } else {
      // An empty file of that size is listed as too large, like the one in the work tree.
      try (RandomAccessFile placeholder = new RandomAccessFile(place.toFile(), "rw")) {
        placeholder.setLength(FILE_BYTES_MAX + 1);
      }
    }
  }

  /** Links come last, so that no file is written through one. */
  private void link() throws IOException {
    for (Map.Entry<Path, String> link : links.entrySet()) {
      Files.createDirectories(link.getKey().getParent());
      if (!Files.exists(link.getKey())) {
        Files.createSymbolicLink(link.getKey(), Path.of(link.getValue()));
      }
    }
  }

  /** Whether a path of the tree stays below its directory. */
  private static boolean isPlain(String relative) {
    for (String part : relative.split("/", -1)) {
      if (part.isEmpty() || part.equals(".") || part.equals("..") || part.indexOf('\0') >= 0) {
        return false;
      }
    }
    return true;
  }

  /** Removes the temporary folder. */
  @Override
  public void close() throws IOException {
    List<Path> all;
    try (Stream<Path> walk = Files.walk(folder)) {
      all = new ArrayList<>(walk.toList());
    }
    for (int i = all.size() - 1; i >= 0; i--) {
      Files.deleteIfExists(all.get(i));
    }
  }
}
