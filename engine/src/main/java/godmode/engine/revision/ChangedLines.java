package godmode.engine.revision;

import godmode.core.evidence.RepositorySnapshot;
import godmode.core.evidence.SourceFile;
import godmode.core.fact.SourceLocation;
import godmode.formats.FileTypes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;

/** The lines that differ from an earlier revision. Files are compared on first use. */
public final class ChangedLines {
  private final RepositorySnapshot before;
  private final RepositorySnapshot after;
  private final Map<String, List<Edit>> editsByFile = new HashMap<>();

  /** Changed lines of the new revision. A deletion counts for the line above it. */
  private record Hunk(String file, int first, int last, boolean deletion) {
    static Hunk of(String file, Edit edit) {
      boolean deletion = edit.getLengthB() == 0;
      int first = deletion ? Math.max(1, edit.getBeginB()) : edit.getBeginB() + 1;
      return new Hunk(file, first, Math.max(first, edit.getEndB()), deletion);
    }

    boolean contains(int line) {
      return first <= line && line <= last;
    }

    /** The settings of a resource follow its name, so lines above it count as further away. */
    int distance(int line) {
      return contains(line) ? 0 : line < first ? first - line : 3 * (line - last);
    }
  }

  public ChangedLines(RepositorySnapshot before, RepositorySnapshot after) {
    this.before = before;
    this.after = after;
  }

  /** The files that were added, edited or deleted, sorted. Edits of pictures do not count. */
  public SortedSet<String> files() {
    SortedSet<String> changed = new TreeSet<>();
    Map<String, SourceFile> old = new HashMap<>();
    before.files().forEach(file -> old.put(file.path(), file));
    for (SourceFile file : after.files()) {
      SourceFile was = old.remove(file.path());
      if (was == null
          || !(was.equals(file) || FileTypes.isBinary(file.path()) || haveSameBytes(was, file))) {
        changed.add(file.path());
      }
    }
    changed.addAll(old.keySet());
    return changed;
  }

  private static boolean haveSameBytes(SourceFile one, SourceFile other) {
    return one.size() == other.size()
        && Arrays.equals(one.bytes().orElse(null), other.bytes().orElse(null));
  }

  /** Whether this line was added or edited, or a line next to it was deleted. */
  public boolean touches(SourceLocation place) {
    return hunks(place.file()).stream()
        .anyMatch(
            it -> it.contains(place.line()) || (it.deletion && it.contains(place.line() - 1)));
  }

  /**
   * The evidence with a changed line first. A deleted setting leaves no evidence behind, so the
   * nearest change is put in front if no line of the evidence was changed.
   *
   * @param related further places of the same store, for when the evidence is in unchanged files
   */
  public List<SourceLocation> changedFirst(
      List<SourceLocation> evidence, Collection<SourceLocation> related) {
    Optional<SourceLocation> changed =
        evidence.stream()
            .filter(
                at ->
                    hunks(at.file()).stream()
                        .anyMatch(it -> !it.deletion && it.contains(at.line())))
            .findFirst()
            .or(() -> nearest(evidence))
            .or(() -> nearest(related))
            .or(() -> evidence.stream().findFirst().flatMap(this::inNearestFile));
    return Stream.concat(changed.stream(), evidence.stream()).distinct().toList();
  }

  /**
   * Places of the new and of the old revision as places of the new one, with a changed line first.
   * A deleted file keeps its old lines.
   */
  public List<SourceLocation> changedFirstOfBoth(
      List<SourceLocation> current, List<SourceLocation> old) {
    Map<String, SourceLocation> byLine = new LinkedHashMap<>();
    Stream.concat(current.stream(), old.stream().map(this::inNewRevision))
        .forEach(at -> byLine.putIfAbsent(at.toString(), at));
    List<SourceLocation> all = List.copyOf(byLine.values());
    SourceLocation first = all.get(0);
    return touches(first) || after.file(first.file()).isEmpty()
        ? all
        : changedFirst(all, List.of());
  }

  private SourceLocation inNewRevision(SourceLocation old) {
    int shift = 0;
    for (Edit edit : edits(old.file())) {
      if (old.line() <= edit.getBeginA()) {
        break;
      }
      if (old.line() <= edit.getEndA()) {
        return new SourceLocation(old.file(), Hunk.of(old.file(), edit).first, 1);
      }
      shift = edit.getEndB() - edit.getEndA();
    }
    return new SourceLocation(old.file(), old.line() + shift, old.column());
  }

  private Optional<SourceLocation> nearest(Collection<SourceLocation> places) {
    record Candidate(Hunk hunk, int distance) {}
    return places.stream()
        .flatMap(
            at -> hunks(at.file()).stream().map(it -> new Candidate(it, it.distance(at.line()))))
        .min(Comparator.comparingInt(Candidate::distance))
        .map(it -> new SourceLocation(it.hunk.file, it.hunk.first, 1));
  }

  /** The first change in the YAML file that shares the longest path, such as a chart's values. */
  private Optional<SourceLocation> inNearestFile(SourceLocation place) {
    return Stream.concat(after.valuesFiles().stream(), after.files().stream().map(SourceFile::path))
        .filter(path -> path.matches("(?i).*\\.(ya?ml|tfvars|env)"))
        .sorted(Comparator.comparingInt(path -> -sharedFolders(path, place.file())))
        .filter(path -> !hunks(path).isEmpty())
        .findFirst()
        .map(path -> new SourceLocation(path, hunks(path).get(0).first, 1));
  }

  private static int sharedFolders(String one, String other) {
    int shared = 0;
    for (int i = 0;
        i < Math.min(one.length(), other.length()) && one.charAt(i) == other.charAt(i);
        i++) {
      shared += one.charAt(i) == '/' ? 1 : 0;
    }
    return shared;
  }

  private List<Hunk> hunks(String file) {
    return edits(file).stream().map(edit -> Hunk.of(file, edit)).toList();
  }

  private List<Edit> edits(String file) {
    return editsByFile.computeIfAbsent(file, this::diff);
  }

  private List<Edit> diff(String file) {
    if (before.file(file).equals(after.file(file))) {
      return List.of();
    }
    RawText now = text(after, file);
    if (now.size() == 0) {
      return List.of();
    }
    return new HistogramDiff().diff(RawTextComparator.WS_IGNORE_TRAILING, text(before, file), now);
  }

  private static RawText text(RepositorySnapshot snapshot, String file) {
    String text = snapshot.file(file).flatMap(SourceFile::text).orElse("");
    return new RawText(text.getBytes(StandardCharsets.UTF_8));
  }
}
