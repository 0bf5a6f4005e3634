package godmode.templates.json;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code primaryLocationLineHash} by which GitHub code scanning recognizes an alert after lines
 * have moved. It covers the first 100 characters from the start of a line on, without spaces and
 * tabs, and counts equal hashes from the top of the file.
 *
 * @see <a
 *     href="https://docs.github.com/en/code-security/reference/code-scanning/sarif-files/sarif-support">the
 *     fingerprints of code scanning</a>
 */
final class SarifLineHash {
  private static final int CHARACTERS = 100;
  private static final long BASE = 37;

  private SarifLineHash() {}

  /**
   * The hash of a line; empty near the end of a file, where it depends on how the file ends.
   *
   * @param line counted from 1
   */
  static Optional<String> of(List<String> lines, int line) {
    StringBuilder text = new StringBuilder();
    int[] lineStarts = new int[lines.size()];
    for (int i = 0; i < lines.size(); i++) {
      lineStarts[i] = text.length();
      lines.get(i).chars().filter(c -> c != ' ' && c != '\t').forEach(c -> text.append((char) c));
      text.append('\n');
    }
    if (line < 1 || line > lines.size() || lineStarts[line - 1] + CHARACTERS >= text.length()) {
      return Optional.empty();
    }
    long basePower = 1;
    for (int i = 0; i < CHARACTERS; i++) {
      basePower *= BASE;
    }
    // A polynomial hash modulo 2^64: the hash of a window follows from those of two prefixes.
    long[] prefixHashes = new long[text.length() + 1];
    for (int i = 0; i < text.length(); i++) {
      prefixHashes[i + 1] = prefixHashes[i] * BASE + text.charAt(i);
    }
    Map<Long, Integer> countsByHash = new HashMap<>();
    long hash = 0;
    for (int i = 0; i < line; i++) {
      hash = prefixHashes[lineStarts[i] + CHARACTERS] - prefixHashes[lineStarts[i]] * basePower;
      countsByHash.merge(hash, 1, Integer::sum);
    }
    return Optional.of(Long.toHexString(hash) + ":" + countsByHash.get(hash));
  }
}
