package godmode.engine.check;

import godmode.core.review.Finding;
import godmode.core.review.FormerNames;
import godmode.record.Baseline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Matches the findings of a baseline to those of a review.
 *
 * <p>A fingerprint includes the path, so renaming a file changes its fingerprints. If exactly one
 * entry disappeared and one finding is new with the same rule, component and subject, they are the
 * same finding. An entry also matches the findings of components that had its name before.
 *
 * @param present entries that still occur, with their current fingerprints
 * @param gone entries that match no finding
 * @param moved how many present entries have another path or name than in the baseline
 */
record BaselineMatch(List<Baseline.Entry> present, List<Baseline.Entry> gone, int moved) {
  static BaselineMatch of(Baseline baseline, List<Finding> findings) {
    return of(baseline, findings, FormerNames.NONE);
  }

  static BaselineMatch of(Baseline baseline, List<Finding> findings, FormerNames former) {
    List<Baseline.Entry> now = findings.stream().map(Baseline.Entry::of).toList();
    SortedSet<String> before = fingerprints(baseline.entries());
    SortedSet<String> after = fingerprints(now);
    List<Baseline.Entry> present =
        new ArrayList<>(now.stream().filter(e -> before.contains(e.fingerprint())).toList());
    List<Baseline.Entry> fresh =
        now.stream().filter(entry -> !before.contains(entry.fingerprint())).toList();
    List<Baseline.Entry> missing =
        baseline.entries().stream().filter(e -> !after.contains(e.fingerprint())).toList();
    List<Baseline.Entry> gone = new ArrayList<>();
    Set<Baseline.Entry> renamed = new HashSet<>();
    int moved = 0;
    for (Baseline.Entry entry : fresh) {
      List<Baseline.Entry> earlier =
          baseline.entries().stream().filter(it -> isRenamed(it, entry, former)).toList();
      if (!earlier.isEmpty()) {
        present.add(entry);
        renamed.addAll(earlier);
        moved++;
      }
    }
    for (Baseline.Entry entry : missing) {
      List<Baseline.Entry> candidates = fresh.stream().filter(entry::isLike).toList();
      boolean only = missing.stream().filter(entry::isLike).count() == 1;
      if (only && candidates.size() == 1) {
        present.add(candidates.get(0));
        moved++;
      } else if (!renamed.contains(entry)) {
        gone.add(entry);
      }
    }
    return new BaselineMatch(List.copyOf(present), List.copyOf(gone), moved);
  }

  private static boolean isRenamed(Baseline.Entry before, Baseline.Entry now, FormerNames former) {
    return before.rule().equals(now.rule())
        && !before.isLike(now)
        && former.matches(before.component(), now.component())
        && former.matches(before.subject(), now.subject());
  }

  private static SortedSet<String> fingerprints(List<Baseline.Entry> entries) {
    SortedSet<String> fingerprints = new TreeSet<>();
    entries.forEach(entry -> fingerprints.add(entry.fingerprint()));
    return fingerprints;
  }

  /** The fingerprints that the review gives to findings of the baseline. */
  SortedSet<String> known() {
    return fingerprints(present);
  }
}
