package godmode.core.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Indexes the patterns of all technologies for one kind of text. Exact patterns are hashed, and
 * globs are scanned.
 */
final class FingerprintPatternIndex {
  static final Comparator<FingerprintMatch> STRONG_FIRST =
      Comparator.comparing(FingerprintMatch::strength)
          .thenComparing(match -> match.technology().id());

  private record Entry(
      Glob glob, Technology technology, ConnectionSide side, MatchStrength strength) {
    FingerprintMatch match() {
      return new FingerprintMatch(technology, side, strength, glob.pattern());
    }

    /** Of two patterns of one technology, the longer one wins, then the stronger. */
    boolean saysMoreThan(Entry other) {
      int longer = Integer.compare(glob.literalLength(), other.glob.literalLength());
      return longer != 0 ? longer > 0 : strength.compareTo(other.strength) < 0;
    }
  }

  private final Function<String, Glob> syntax;
  private final Map<String, List<Entry>> literals = new HashMap<>();
  private final List<Entry> globs = new ArrayList<>();

  /** Caches lookups, because the modules of a repository have much in common. */
  private final Map<String, List<FingerprintMatch>> found = new ConcurrentHashMap<>();

  FingerprintPatternIndex(Function<String, Glob> syntax) {
    this.syntax = syntax;
  }

  void add(
      List<String> patterns, Technology technology, ConnectionSide side, MatchStrength strength) {
    for (String pattern : patterns) {
      Entry entry = new Entry(syntax.apply(pattern), technology, side, strength);
      if (entry.glob().literal()) {
        literals.computeIfAbsent(pattern, unused -> new ArrayList<>()).add(entry);
      } else {
        globs.add(entry);
      }
    }
  }

  /** One match for each technology, strong ones first. */
  List<FingerprintMatch> find(String text) {
    return found.computeIfAbsent(text, this::search);
  }

  private List<FingerprintMatch> search(String text) {
    Map<String, Entry> best = new TreeMap<>();
    for (Entry entry : literals.getOrDefault(text, List.of())) {
      best.merge(entry.technology().id(), entry, FingerprintPatternIndex::better);
    }
    for (Entry entry : globs) {
      if (entry.glob().matches(text)) {
        best.merge(entry.technology().id(), entry, FingerprintPatternIndex::better);
      }
    }
    return best.values().stream().map(Entry::match).sorted(STRONG_FIRST).toList();
  }

  /** The match with the longest pattern; none when two technologies share it. */
  List<FingerprintMatch> longest(String text) {
    List<FingerprintMatch> found = find(text);
    int length = found.stream().mapToInt(FingerprintPatternIndex::literalLength).max().orElse(0);
    List<FingerprintMatch> longest =
        found.stream().filter(match -> literalLength(match) == length).toList();
    return longest.size() == 1 ? longest : List.of();
  }

  private static int literalLength(FingerprintMatch match) {
    return Glob.of(match.pattern()).literalLength();
  }

  private static Entry better(Entry one, Entry other) {
    return other.saysMoreThan(one) ? other : one;
  }
}
