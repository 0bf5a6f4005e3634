package godmode.dev;

import java.util.List;
import java.util.Map;

/**
 * One mutation of a repository, made to test whether the review notices harm and ignores harmless
 * changes.
 *
 * @param where the file and line, for the report
 * @param written the new contents by path
 * @param deleted the paths of the files that it removes
 */
record Edit(Kind kind, String where, Map<String, String> written, List<String> deleted) {
  enum Kind {

    /** Removes members from a cluster. */
    MEMBER,

    /** Removes a persistent volume. */
    VOLUME,

    /** Removes the rule that spreads members over nodes or zones. */
    ANTI_AFFINITY,

    /** Removes a PodDisruptionBudget. */
    BUDGET,

    /** Switches synchronous replication off. */
    SYNCHRONOUS,

    /** Raises the number of replicas that must acknowledge a write. */
    ACKNOWLEDGMENTS,
    RENAME,
    REORDER,
    PATCH_VERSION,
    MOVE;

    boolean isHarmful() {
      // The harmful kinds are declared first.
      return compareTo(RENAME) < 0;
    }
  }

  static Edit of(Kind kind, int lineIndex, YamlText edited) {
    return new Edit(
        kind,
        edited.path() + ":" + (lineIndex + 1),
        Map.of(edited.path(), edited.content()),
        List.of());
  }
}
