package godmode.engine.check;

import godmode.core.review.Finding;
import godmode.core.review.FormerNames;
import godmode.core.review.PreviousFindings;
import godmode.core.review.Review;
import godmode.core.review.RunNotice;
import godmode.engine.UserError;
import godmode.engine.files.DotGodmodeFolder;
import godmode.engine.files.PathContainmentCheck;
import godmode.engine.session.Session;
import godmode.record.AtomicFile;
import godmode.record.Baseline;
import godmode.record.UserWrittenFile;
import godmode.record.ValidationError;
import godmode.templates.ValueFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A baseline on disk: read before a review, and brought up to date after it. */
public final class BaselineFile {
  /** The default path, relative to the reviewed directory. */
  public static final String FILE = DotGodmodeFolder.FOLDER + "/baseline.json";

  private static final long BYTES_MAX = 20_000_000;

  private final Path file;
  private final String name;
  private final Baseline baseline;

  private BaselineFile(Path file, String name, Baseline baseline) {
    this.file = file;
    this.name = name;
    this.baseline = baseline;
  }

  /**
   * Reads the baseline that the configuration of a session names.
   *
   * @throws UserError with file and line if it is missing or cannot be used
   */
  public static Optional<BaselineFile> configured(Session session) throws IOException {
    Optional<String> name = session.baseline();
    return name.isPresent()
        ? Optional.of(read(PathContainmentCheck.resolve(session.root(), name.get()), name.get()))
        : Optional.empty();
  }

  /** Where a session keeps its baseline: where the configuration says, else in the usual place. */
  public static Path place(Session session) throws IOException {
    return PathContainmentCheck.resolve(session.root(), session.baseline().orElse(FILE));
  }

  /**
   * Reads a baseline.
   *
   * @throws UserError with file and line if it is missing or cannot be used
   */
  public static BaselineFile read(Path file) throws IOException {
    return read(file, file.toString());
  }

  private static BaselineFile read(Path file, String name) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UserError(
          "the baseline "
              + name
              + " cannot be read; create it with --write-baseline, or check the"
              + " path");
    }
    if (Files.size(file) > BYTES_MAX) {
      throw new UserError(
          "the baseline "
              + name
              + " has "
              + Files.size(file)
              + " bytes; at most "
              + BYTES_MAX
              + " are read");
    }
    Baseline.ReadResult reading = Baseline.read(name, text(file, name));
    if (!reading.problems().isEmpty()) {
      throw new UserError(
          reading.problems().stream()
                  .map(ValidationError::toString)
                  .collect(Collectors.joining("\ngodmode: "))
              + "\ngodmode: restore the baseline from version control, or recreate it with"
              + " --write-baseline");
    }
    return new BaselineFile(file, name, reading.baseline());
  }

  private static String text(Path file, String name) throws IOException {
    UserWrittenFile decoded = UserWrittenFile.decode(Files.readAllBytes(file), name);
    if (!decoded.problems().isEmpty()) {
      throw new UserError(
          name
              + ":1: is not UTF-8 text; restore the baseline from version control, or recreate it"
              + " with --write-baseline");
    }
    return decoded.withoutBom();
  }

  /** Writes the baseline of a review, replacing the file. */
  public static void write(Path file, Review review) throws IOException {
    written(file, of(review));
  }

  /** The baseline of a review as text. */
  public static String text(Review review) {
    return of(review).text();
  }

  private static Baseline of(Review review) {
    return new Baseline(
        review.system(),
        unread(review),
        review.findings().stream().map(Baseline.Entry::of).toList());
  }

  private static void written(Path file, Baseline baseline) throws IOException {
    try {
      AtomicFile.write(file, baseline.text());
    } catch (IOException refused) {
      throw new UserError(String.valueOf(refused.getMessage()));
    }
  }

  private static int unread(Review review) {
    return (int) review.topology().unread().stream().filter(it -> !it.isAdvisory()).count();
  }

  /** The findings of a review that the baseline lists. */
  public PreviousFindings comparison(Review review) {
    return new PreviousFindings(
        "baseline " + name,
        BaselineMatch.of(baseline, review.findings(), FormerNames.of(review.topology())).known());
  }

  /**
   * Removes the findings that no longer occur, and follows files that were moved. It never adds a
   * finding.
   *
   * @param mayWrite false where nothing may be written, as in CI and with --validate
   * @param whole whether the review saw everything that the baseline was made from, and not one
   *     environment only
   * @return a sentence about what was done, or why it was not; empty where nothing is gone
   */
  public Optional<String> shrink(Review review, boolean mayWrite, boolean whole)
      throws IOException {
    List<Finding> present = new ArrayList<>(review.findings());
    review.accepted().forEach(accepted -> present.add(accepted.finding()));
    BaselineMatch match = BaselineMatch.of(baseline, present, FormerNames.of(review.topology()));
    int gone = match.gone().size();
    if (gone == 0 && match.moved() == 0) {
      return Optional.empty();
    }
    Optional<String> obstacle =
        hidden(review, match.gone()).or(() -> obstacle(review, mayWrite, whole));
    if (obstacle.isPresent()) {
      return gone == 0
          ? Optional.empty()
          : Optional.of(
              name + " lists " + findings(gone) + " that did not occur; " + obstacle.get());
    }
    List<Baseline.Entry> left = match.present();
    try {
      written(file, new Baseline(baseline.system(), unread(review), left));
    } catch (UserError refused) {
      return Optional.of(
          "could not remove " + findings(gone) + " from " + name + ": " + refused.getMessage());
    }
    return Optional.of(
        gone == 0
            ? "updated the paths of moved files in " + name
            : "removed " + findings(gone) + " from " + name + "; " + left.size() + " left");
  }

  private static String findings(int n) {
    return ValueFormat.count(n, "finding");
  }

  /** A file that could not be read may still have its findings. */
  private static Optional<String> hidden(Review review, List<Baseline.Entry> gone) {
    return review.topology().unread().stream()
        .map(unread -> unread.at().file())
        .filter(unread -> gone.stream().anyMatch(entry -> entry.path().equals(unread)))
        .findFirst()
        .map(unread -> "it is unchanged because " + unread + " could not be read completely");
  }

  private Optional<String> obstacle(Review review, boolean mayWrite, boolean whole) {
    if (review.notices().stream().anyMatch(RunNotice::defect)) {
      return Optional.of("it is unchanged because of an internal error");
    }
    if (unread(review) > baseline.unread()) {
      return Optional.of(
          "it is unchanged because "
              + ValueFormat.count(unread(review), "place")
              + " could not be read, up from "
              + baseline.unread()
              + " when it was written");
    }
    if (!review.system().equals(baseline.system())) {
      return Optional.of("it is unchanged because it belongs to the system " + baseline.system());
    }
    if (!whole) {
      return Optional.of("it is unchanged because only one environment was reviewed");
    }
    return mayWrite ? Optional.empty() : Optional.of("update it with --write-baseline");
  }
}
