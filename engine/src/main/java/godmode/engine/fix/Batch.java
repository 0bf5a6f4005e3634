package godmode.engine.fix;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Edits that do not depend on each other, so that one review verifies them all. */
final class Batch {
  /**
   * What an edit can affect.
   *
   * @param splices its replacements of text ranges
   * @param components the components that it may change
   * @param related the stores that these use, and the components that share text with them, as
   *     through a YAML anchor
   * @param files the files that it changes, or that define its components
   * @param needsWholeFiles whether it can affect anything in these files, as a changed variable can
   */
  record Footprint(
      List<Splice> splices,
      Set<String> components,
      Set<String> related,
      Set<String> files,
      boolean needsWholeFiles) {}

  // These four fields are the unions of the footprints of the edits that were added.
  private final SpliceSet splices = new SpliceSet();
  private final Set<String> components = new HashSet<>();
  private final Set<String> related = new HashSet<>();
  private final Set<String> files = new HashSet<>();

  /** The files in which an edit of this batch can affect anything. */
  private final Set<String> wholeFiles = new HashSet<>();

  boolean accepts(Footprint edit) {
    // Two edits may share a file unless one of them can affect anything in it.
    Set<String> conflictingFiles = edit.needsWholeFiles() ? files : wholeFiles;
    // No edit may change a component that another one changes or is related to, or else the review
    // could not tell which edit had an effect. The replaced text ranges must not conflict either.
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
