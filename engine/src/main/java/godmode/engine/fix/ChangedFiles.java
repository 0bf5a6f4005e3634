package godmode.engine.fix;

import godmode.core.evidence.SourceFile;
import godmode.engine.Session;
import godmode.engine.SnapshotFactory;
import godmode.engine.UserError;
import godmode.formats.DirectorySnapshot;
import godmode.formats.edit.EditedSnapshot;
import godmode.formats.edit.FileEncoding;
import godmode.record.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.eclipse.jgit.util.QuotedString;

/** New texts for files on disk. */
public final class ChangedFiles {
  private final Session session;
  private final EditedSnapshot original;
  private final SortedMap<String, String> texts;

  /**
   * A patch for {@code git apply}.
   *
   * @param lacksContext whether it needs {@code --unidiff-zero}, because a secret follows a change
   */
  public record GitPatch(String text, boolean lacksContext) {}

  ChangedFiles(Session session, EditedSnapshot original, SortedMap<String, String> texts) {
    this.session = session;
    this.original = original;
    this.texts = texts;
  }

  /** The paths, as reports show them. */
  public List<String> paths() {
    return List.copyOf(texts.keySet());
  }

  /**
   * The patch, with paths from the root of the Git repository, or else of the reviewed directory.
   *
   * @throws UserError if a file is not UTF-8
   */
  public GitPatch patch() {
    StringBuilder out = new StringBuilder();
    boolean lacksContext = false;
    for (Map.Entry<String, String> text : texts.entrySet()) {
      String file = text.getKey();
      FileEncoding encoding = encoding(file, bytes(file));
      if (!encoding.charset().equals(StandardCharsets.UTF_8)) {
        throw new UserError(file + " is not UTF-8, so it cannot be part of a patch; use --apply");
      }
      FileDiff diff =
          new FileDiff(
              file, encoding.mark() + original.text(file), encoding.mark() + text.getValue());
      String old = QuotedString.GIT_PATH.quote("a/" + session.inRepository() + file);
      String now = QuotedString.GIT_PATH.quote("b/" + session.inRepository() + file);
      out.append("diff --git " + old + " " + now + "\n--- " + old + "\n+++ " + now + "\n");
      out.append(diff.hunks());
      lacksContext |= diff.lacksContext();
    }
    return new GitPatch(out.toString(), lacksContext);
  }

  /**
   * Writes all files or none, each with its encoding and permissions.
   *
   * @throws UserError if a file cannot be written, or has changed since it was read
   */
  public void write() throws IOException {
    Map<Path, ByteBuffer> contents = new LinkedHashMap<>();
    Map<Path, byte[]> read = new HashMap<>();
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Path path = onDisk(text.getKey());
      if (!Files.isWritable(path)) {
        throw new UserError("cannot write " + text.getKey() + ": it is read-only");
      }
      byte[] bytes = Files.readAllBytes(path);
      read.put(path, bytes);
      contents.put(path, ByteBuffer.wrap(encoding(text.getKey(), bytes).encode(text.getValue())));
    }
    try {
      AtomicFile.replaceAll(contents, read);
    } catch (IOException failed) {
      throw new UserError(failed.getMessage() + "; no file was changed");
    }
  }

  private byte[] bytes(String file) {
    return original.file(file).flatMap(SourceFile::bytes).orElseThrow(() -> changed(file));
  }

  private FileEncoding encoding(String file, byte[] bytes) {
    return FileEncoding.of(bytes, original.text(file)).orElseThrow(() -> changed(file));
  }

  private static UserError changed(String file) {
    return new UserError(
        file + " has changed since it was read, or has an unknown encoding; no file was changed");
  }

  /** A link that the user named is followed, so that it stays a link. */
  private Path onDisk(String file) throws IOException {
    List<Path> roots = SnapshotFactory.roots(session.request().roots());
    Path path = DirectorySnapshot.locate(roots, file).orElse(roots.get(0).resolve(file));
    if (!Files.isRegularFile(path)) {
      throw new UserError("cannot write " + file + ": it is not a regular file");
    }
    return path.toRealPath();
  }
}
