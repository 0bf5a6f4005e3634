package godmode.engine.fix;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Edits that do not depend on each other, so that one review verifies them all. */
final class Batch {
  /**
   * What an edit can affect.
   *
   * @param components those that it may change
   * @param related other components that affect these, or share text with them
   * @param files those that it changes, or that define its components
   * @param needsWholeFiles whether it can affect anything in these files
   */
  record Footprint(
      List<Splice> splices,
      Set<String> components,
      Set<String> related,
      Set<String> files,
      boolean needsWholeFiles) {}

  private final SpliceSet splices = new SpliceSet();
  private final Set<String> components = new HashSet<>();
  private final Set<String> related = new HashSet<>();
  private final Set<String> files = new HashSet<>();

  /** The files in which an edit of this batch can affect anything. */
  private final Set<String> wholeFiles = new HashSet<>();

  boolean accepts(Footprint edit) {
    // Two edits may share a file unless one of them can affect anything in it.
    Set<String> conflictingFiles = edit.needsWholeFiles() ? files : wholeFiles;
    return edit.components().stream()
            .noneMatch(it -> components.contains(it) || related.contains(it))
        && edit.related().stream().noneMatch(components::contains)
        && edit.files().stream().noneMatch(conflictingFiles::contains)
        && splices.accepts(edit.splices());
  }

  /** Adds an edit if it is independent of the others. */
  boolean tryAdd(Footprint edit) {
    if (!accepts(edit)) {
      return false;
    }
    splices.add(edit.splices());
    components.addAll(edit.components());
    related.addAll(edit.related());
    files.addAll(edit.files());
    if (edit.needsWholeFiles()) {
      wholeFiles.addAll(edit.files());
    }
    return true;
  }

  SpliceSet splices() {
    return splices;
  }
}
