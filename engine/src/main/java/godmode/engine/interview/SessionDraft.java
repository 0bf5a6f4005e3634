package godmode.engine.interview;

import godmode.core.design.DeclaredValues;
import godmode.core.design.DesignRecordKey;
import godmode.engine.UserError;
import godmode.engine.files.DotGodmodeFolder;
import godmode.engine.files.PathContainmentCheck;
import godmode.engine.session.Session;
import godmode.record.AtomicFile;
import godmode.record.DesignRecord;
import godmode.record.DesignRecordSchema;
import godmode.record.DesignRecordWriter;
import godmode.record.DesignRecordWriter.Note;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The answers of an unfinished interview. It is saved after each answer, so that an interrupted
 * session can resume. While it is open, no other session for the same system can start.
 */
public final class SessionDraft implements AutoCloseable {
  private static final String CACHE = DotGodmodeFolder.FOLDER + "/cache";

  private final Session session;
  private final Path file;
  private final String path;
  private final String user;
  private final Instant now;
  private final FileChannel channel;
  private final @Nullable FileLock lock;

  private SessionDraft(
      Session session, String user, Instant now, FileChannel channel, @Nullable FileLock lock)
      throws IOException {
    this.session = session;
    this.path = CACHE + "/" + session.system() + ".session.yaml";
    this.file = PathContainmentCheck.resolve(session.root(), path);
    this.user = user;
    this.now = now;
    this.channel = channel;
    this.lock = lock;
  }

  /**
   * Begins an interview on disk.
   *
   * @throws UserError if nothing can be written here, or another session is open
   */
  public static SessionDraft open(Session session, String user, Instant now) throws IOException {
    String name = CACHE + "/" + session.system() + ".lock";
    Path file = PathContainmentCheck.resolve(session.root(), name);
    try {
      Files.createDirectories(PathContainmentCheck.resolve(session.root(), CACHE));
      ignore(session);
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = lock(channel);
      if (lock == null) {
        channel.close();
        throw new UserError(
            "another session is designing "
                + session.system()
                + " here; finish it first (it holds "
                + name
                + ")");
      }
      return new SessionDraft(session, user, now, channel, lock);
    } catch (FileSystemException refused) {
      throw new UserError(
          "cannot write below "
              + session.root().resolve(DotGodmodeFolder.FOLDER)
              + ": the disk refuses it; check its permissions, or add --dry-run to look only");
    }
  }

  private static void ignore(Session session) throws IOException {
    Path file = PathContainmentCheck.resolve(session.root(), CACHE + "/.gitignore");
    if (!Files.exists(file)) {
      AtomicFile.write(file, "*\n");
    }
  }

  private static @Nullable FileLock lock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException sameProgram) {
      return null;
    }
  }

  /** Where the answers are kept, relative to the root. */
  public String path() {
    return path;
  }

  /**
   * Loads the answers of an interrupted session.
   *
   * @param wanted which of them, by path
   * @return how many there are
   */
  int resume(Predicate<String> wanted) throws IOException {
    Optional<DeclaredValues> kept = kept();
    if (kept.isEmpty()) {
      return 0;
    }
    Map<String, String> given = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    DesignRecordWriter.values(kept.get())
        .forEach(
            (field, text) -> {
              if (field.matches("experiments\\.\\d+\\.name")) {
                given.merge("experiments", text, (names, name) -> names + ", " + name);
              } else if (!field.equals("schema") && !field.startsWith("decided.")) {
                given.put(field, text);
              }
            });
    for (String name : kept.get().keys("decided")) {
      String mark = "decided." + DesignRecordKey.key(name) + ".";
      notes.put(
          name,
          new Note(
              kept.get().text(mark + "from").orElse("answered"),
              kept.get().text(mark + "evidence").orElse(""),
              kept.get().text(mark + "instead-of").orElse(""),
              kept.get().text(mark + "because").orElse("")));
    }
    if (notes.containsKey("operations")) {
      given.keySet().removeIf(field -> field.matches("operations\\..*\\.data"));
      given.put("operations", operations(kept.get()));
    }
    given.entrySet().removeIf(e -> DesignRecordSchema.check(e.getKey(), e.getValue()).isPresent());
    given.keySet().removeIf(wanted.negate());
    notes.keySet().removeIf(wanted.negate());
    if (!given.isEmpty()) {
      session.answers().answer(given, notes);
    }
    return (int) given.keySet().stream().filter(notes::containsKey).count();
  }

  /** The operations as they were answered: {@code pay on orders, browse}. */
  private static String operations(DeclaredValues kept) {
    return kept.keys("operations").stream()
        .map(
            name ->
                name
                    + kept.text(DesignRecordKey.of("operations.*.data", name))
                        .map(data -> " on " + data)
                        .orElse(""))
        .collect(Collectors.joining(", "));
  }

  private Optional<DeclaredValues> kept() throws IOException {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    DesignRecord.ReadResult reading =
        DesignRecord.read(path, Files.readString(file), DesignRecord.Kind.PART);
    return reading.problems().isEmpty() ? Optional.of(reading.declarations()) : Optional.empty();
  }

  /** Saves the answers so far. */
  public void keep() {
    DesignRecordWriter.Author author =
        new DesignRecordWriter.Author(user, LocalDate.ofInstant(now, ZoneOffset.UTC));
    try {
      AtomicFile.write(
          file,
          DesignRecordWriter.apply(
              "", session.answers().answered(), author, session.answers().notes()));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Deletes the saved answers, once they are in the record or discarded. */
  public void forget() throws IOException {
    Files.deleteIfExists(file);
  }

  /** Lets other sessions begin. */
  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
    channel.close();
  }
}
