package godmode.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes files atomically: after a kill, a file is either unchanged or complete. */
public final class AtomicFile {
  private AtomicFile() {}

  /** A text that stands beside the file it is for. */
  private record Staged(Path beside, Path file) {}

  /** What has to succeed together with the writing of files. */
  public interface Step {
    void run() throws IOException;
  }

  /**
   * Writes a text beside the file, then moves it over it. Missing folders are created; a symbolic
   * link is never written through.
   *
   * @throws IOException with a message that says which file, and what to do
   */
  public static void write(Path path, String text) throws IOException {
    writeAll(Map.of(path, text));
  }

  /**
   * Writes several files as {@link #write} does. All are written beside their files before the
   * first is moved, so that a full disk or a folder in the way leaves everything as it was.
   *
   * @param texts by file, in the order of writing
   */
  public static void writeAll(Map<Path, String> texts) throws IOException {
    writeAll(texts, () -> {});
  }

  /**
   * Writes several files together with something else.
   *
   * @param last runs when all texts are on the disk and no file has changed yet; if it fails,
   *     everything stays as it was
   */
  public static void writeAll(Map<Path, String> texts, Step last) throws IOException {
    Map<Path, ByteBuffer> contents = new LinkedHashMap<>();
    texts.forEach((path, text) -> contents.put(path, StandardCharsets.UTF_8.encode(text)));
    writeBytes(contents, last);
  }

  /**
   * Replaces files that exist. If one cannot be moved, the others get their old contents back. A
   * signal that ends the program waits until all are replaced.
   *
   * @param old the contents before, by file
   */
  public static void replaceAll(Map<Path, ByteBuffer> contents, Map<Path, byte[]> old)
      throws IOException {
    Semaphore finished = new Semaphore(0);
    Thread waiter = new Thread(finished::acquireUninterruptibly);
    Runtime.getRuntime().addShutdownHook(waiter);
    try {
      writeBytes(contents, () -> {});
    } catch (IOException failed) {
      for (Map.Entry<Path, byte[]> file : old.entrySet()) {
        if (!Arrays.equals(Files.readAllBytes(file.getKey()), file.getValue())) {
          writeBytes(Map.of(file.getKey(), ByteBuffer.wrap(file.getValue())), () -> {});
        }
      }
      throw failed;
    } finally {
      finished.release();
      try {
        Runtime.getRuntime().removeShutdownHook(waiter);
      } catch (IllegalStateException ending) {
        // The hook is running, and ends now.
      }
    }
  }

  private static void writeBytes(Map<Path, ByteBuffer> contents, Step last) throws IOException {
    List<Staged> staged = new ArrayList<>();
    List<Path> created = new ArrayList<>();
    boolean done = false;
    try {
      for (Map.Entry<Path, ByteBuffer> text : contents.entrySet()) {
        staged.add(stage(text.getKey(), text.getValue(), created));
      }
      last.run();
      for (Staged file : staged) {
        move(file.beside(), file.file());
      }
      done = true;
    } finally {
      if (!done) {
        for (Staged file : staged) {
          Files.deleteIfExists(file.beside());
        }
        remove(created);
      }
    }
  }

  private static Staged stage(Path path, ByteBuffer text, List<Path> created) throws IOException {
    Path file = path.toAbsolutePath().normalize();
    Path folder = file.getParent();
    if (folder == null || Files.isDirectory(file)) {
      throw new IOException("cannot write " + path + ": it is a folder; name a file");
    }
    if (Files.isSymbolicLink(file)) {
      throw new IOException(
          "cannot write " + path + ": it is a symbolic link; replace it with a file");
    }
    try {
      create(folder, created);
      return new Staged(beside(file, folder, text), file);
    } catch (FileAlreadyExistsException inTheWay) {
      throw new IOException(
          "cannot write " + path + ": " + inTheWay.getFile() + " is in the way; move it", inTheWay);
    } catch (AccessDeniedException denied) {
      throw new IOException(
          "cannot write " + path + ": no permission to write in " + folder, denied);
    } catch (FileSystemException refused) {
      throw refused(path, refused.getReason(), refused);
    } catch (IOException full) {
      throw refused(path, full.getMessage(), full);
    }
  }

  private static IOException refused(Path path, @Nullable String reason, IOException cause) {
    String why = reason == null ? "the disk refuses it" : reason;
    return new IOException("cannot write " + path + ": " + why, cause);
  }

  /** Creates a folder and those above it, and notes which were not there. */
  private static void create(Path folder, List<Path> created) throws IOException {
    List<Path> missing = new ArrayList<>();
    for (Path up = folder; up != null && Files.notExists(up); up = up.getParent()) {
      missing.add(0, up);
    }
    Files.createDirectories(folder);
    created.addAll(missing);
  }

  /** Takes back created folders, the deepest first; one that has got a file stays. */
  private static void remove(List<Path> created) throws IOException {
    for (int i = created.size() - 1; i >= 0; i--) {
      try {
        Files.deleteIfExists(created.get(i));
      } catch (DirectoryNotEmptyException used) {
        return;
      }
    }
  }

  private static Path beside(Path file, Path folder, ByteBuffer bytes) throws IOException {
    removeAbandoned(file, folder);
    String unique = ProcessHandle.current().pid() + "-" + Thread.currentThread().getId();
    Path beside = folder.resolve("." + file.getFileName() + "." + unique + ".tmp");
    Files.deleteIfExists(beside); // left by a killed process of the same number
    Optional<Set<PosixFilePermission>> permissions = permissions(file);
    FileAttribute<?>[] atFirst =
        permissions
            .map(same -> new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(same)})
            .orElse(new FileAttribute<?>[0]);
    boolean done = false;
    try (FileChannel out =
        FileChannel.open(
            beside, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), atFirst)) {
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
      out.force(true);
      if (permissions.isPresent()) { // what the process masks at creation
        Files.setPosixFilePermissions(beside, permissions.get());
      }
      done = true;
    } finally {
      if (!done) {
        Files.deleteIfExists(beside);
      }
    }
    return beside;
  }

  /** The permissions of the file that is replaced, where the file system has such. */
  private static Optional<Set<PosixFilePermission>> permissions(Path file) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    return view == null || !Files.exists(file)
        ? Optional.empty()
        : Optional.of(view.readAttributes().permissions());
  }

  /** Removes texts for this file that killed processes left beside it. */
  private static void removeAbandoned(Path file, Path folder) throws IOException {
    Pattern abandoned =
        Pattern.compile(Pattern.quote("." + file.getFileName() + ".") + "(\\d{1,18})-\\d+\\.tmp");
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(folder, one -> isAbandoned(abandoned, one))) {
      all.forEach(found::add);
    }
    for (Path one : found) {
      Files.deleteIfExists(one);
    }
  }

  private static boolean isAbandoned(Pattern pattern, Path path) {
    Matcher name = pattern.matcher(String.valueOf(path.getFileName()));
    return name.matches()
        && ProcessHandle.of(Long.parseLong(name.group(1))).filter(ProcessHandle::isAlive).isEmpty();
  }

  private static void move(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException unsupported) {
      Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
