package godmode.detectors.app.code;

import godmode.core.evidence.SourceFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts identifiers in the sources of one application, outside of comments and imports. */
final class IdentifierUsageCounter {
  /** A name, and the member that follows it unless that is a method. */
  private static final Pattern NAME =
      Pattern.compile("\\b([A-Za-z_]\\w*+)(?=(?:\\??\\.|\\[[\"'])(\\w++)(?!\\()|)");

  private static final Pattern NO_USE =
      Pattern.compile("\\s*+(//|#|\\*|/\\*|(import|from|use)\\s(?!.*\\bas\\b))");

  private final Map<String, Integer> names = new HashMap<>();
  private final Map<String, Integer> withMember = new HashMap<>();

  IdentifierUsageCounter(List<SourceFile> sources) {
    for (SourceFile file : sources) {
      file.text().orElse("").lines().forEach(this::count);
    }
  }

  private void count(String line) {
    if (NO_USE.matcher(line).lookingAt()) {
      return;
    }
    Matcher name = NAME.matcher(line);
    while (name.find()) {
      names.merge(name.group(1), 1, Integer::sum);
      if (name.group(2) != null) {
        withMember.merge(name.group(1), 1, Integer::sum);
        names.merge(name.group(1) + "." + name.group(2), 1, Integer::sum);
      }
    }
  }

  /** Whether a name occurs only in its declaration. */
  boolean isUnused(String constant) {
    return names.getOrDefault(constant, 0) <= 1;
  }

  /** Whether no code selects an entry of a map, or passes the whole map on. */
  boolean isUnused(String map, String key) {
    int asWhole = names.getOrDefault(map, 0) - withMember.getOrDefault(map, 0);
    return asWhole <= 1 && !names.containsKey(map + "." + key);
  }
}
