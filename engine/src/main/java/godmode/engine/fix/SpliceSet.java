package godmode.engine.fix;

import godmode.formats.edit.EditedSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Splices for one state of the files that can be applied together. */
final class SpliceSet {
  /** By file and start; those at one place in the order in which they were added. */
  private final SortedMap<String, NavigableMap<Integer, List<Splice>>> byFile = new TreeMap<>();

  static SpliceSet of(List<Splice> splices) {
    SpliceSet set = new SpliceSet();
    set.add(splices);
    return set;
  }

  /** Whether these splices conflict with none of the set. */
  boolean accepts(List<Splice> splices) {
    for (Splice splice : splices) {
      for (List<Splice> earlier :
          splicesByStart(splice.file())
              .headMap(splice.end(), /* inclusive= */ true)
              .descendingMap()
              .values()) {
        if (!earlier.stream().allMatch(splice::isCompatibleWith)) {
          return false;
        }
        // Accepted splices do not overlap, so those that start even earlier cannot reach this one.
        if (earlier.get(0).start() < splice.start()) {
          break;
        }
      }
    }
    return true;
  }

  void add(List<Splice> splices) {
    for (Splice splice : splices) {
      byFile
          .computeIfAbsent(splice.file(), unused -> new TreeMap<>())
          .computeIfAbsent(splice.start(), unused -> new ArrayList<>())
          .add(splice);
    }
  }

  private NavigableMap<Integer, List<Splice>> splicesByStart(String file) {
    return byFile.getOrDefault(file, Collections.emptyNavigableMap());
  }

  /** All splices, in the order of files and places. */
  List<Splice> all() {
    return byFile.keySet().stream().flatMap(file -> inOrder(file).stream()).toList();
  }

  private List<Splice> inOrder(String file) {
    return splicesByStart(file).values().stream().flatMap(List::stream).toList();
  }

  /** The new texts, by path. */
  SortedMap<String, String> applyTo(EditedSnapshot snapshot) {
    SortedMap<String, String> texts = new TreeMap<>();
    byFile.keySet().forEach(file -> texts.put(file, applyTo(file, snapshot.textOrEmpty(file))));
    return texts;
  }

  String applyTo(String file, String oldText) {
    StringBuilder text = new StringBuilder(oldText.length() + 256);
    int copiedUpTo = 0;
    for (Splice splice : inOrder(file)) {
      text.append(oldText.substring(copiedUpTo, splice.start())).append(splice.text());
      copiedUpTo = splice.end();
    }
    return text.append(oldText.substring(copiedUpTo)).toString();
  }

  /**
   * Converts the offsets of a later splice, from the text with all splices of this set applied to
   * the text with only the kept ones applied.
   *
   * @return empty if it touches the new text of a splice that is not kept
   */
  Optional<Splice> withOnly(List<Splice> kept, Splice later) {
    // These count the characters gained so far: by all splices, and by those that are not kept.
    int growth = 0;
    int droppedGrowth = 0;
    for (Splice applied : inOrder(later.file())) {
      int start = applied.start() + growth;
      if (start > later.end()) {
        break;
      }
      growth += applied.growth();
      if (!kept.contains(applied)) {
        if (start + applied.text().length() >= later.start()) {
          return Optional.empty();
        }
        droppedGrowth += applied.growth();
      }
    }
    return Optional.of(later.moved(-droppedGrowth));
  }

  /** The splices that give files these texts. */
  static List<Splice> between(EditedSnapshot snapshot, Map<String, String> texts) {
    return texts.entrySet().stream()
        .flatMap(
            newText ->
                Splice.between(
                    newText.getKey(), snapshot.textOrEmpty(newText.getKey()), newText.getValue())
                    .stream())
        .toList();
  }
}
