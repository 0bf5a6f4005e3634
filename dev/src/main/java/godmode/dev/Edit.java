package godmode.dev;

import java.util.List;
import java.util.Map;

/**
 * One mutation of a repository.
 *
 * @param where the file and line, for the report
 * @param written the new contents by path
 */
record Edit(Kind kind, String where, Map<String, String> written, List<String> deleted) {
  enum Kind {
    MEMBER,
    VOLUME,
    ANTI_AFFINITY,
    BUDGET,
    SYNCHRONOUS,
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

  static Edit of(Kind kind, int line, YamlText edited) {
    return new Edit(
        kind, edited.path() + ":" + (line + 1), Map.of(edited.path(), edited.content()), List.of());
  }
}
