package godmode.code.libraries;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Lists and tables of names, loaded from a file in this package. Names can be split into words, so
 * that {@code sleepForRetries} contains {@code sleep} and {@code MAX_RETRIES} contains {@code max}.
 */
public final class LibraryNames {
  private static final Map<String, LibraryNames> FILES = new ConcurrentHashMap<>();

  private final Map<String, Set<String>> lists = new LinkedHashMap<>();
  private final Map<String, List<String>> sequences = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> tables = new LinkedHashMap<>();
  private final Map<String, List<LibraryNames>> groups = new LinkedHashMap<>();
  private final Map<String, Pattern> patterns = new ConcurrentHashMap<>();

  private final Map<String, NamePattern> names = new ConcurrentHashMap<>();

  /** Sorts the entries of a YAML mapping by their shape: tables, groups of entries, and lists. */
  private LibraryNames(Object mapping) {
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) mapping).entrySet()) {
      String meaning = (String) entry.getKey();
      Object value = entry.getValue();
      if (value instanceof Map<?, ?> rows) {
        Map<String, String> table = new LinkedHashMap<>();
        for (Map.Entry<?, ?> row : rows.entrySet()) {
          table.put((String) row.getKey(), (String) row.getValue());
        }
        tables.put(meaning, Collections.unmodifiableMap(table));
      } else if (value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Map) {
        groups.put(meaning, list.stream().map(LibraryNames::new).toList());
      } else {
        List<String> items =
            value instanceof List<?> list
                ? List.of(list.toArray(new String[0]))
                : List.of((String) value);
        sequences.put(meaning, items);
        lists.put(meaning, Collections.unmodifiableSet(new LinkedHashSet<>(items)));
      }
    }
  }

  /** Reads a file of this package, once. */
  public static LibraryNames of(String resource) {
    return FILES.computeIfAbsent(resource, name -> new LibraryNames(LibraryFiles.read(name)));
  }

  /** Reads a file that lists several entries. */
  public static List<LibraryNames> entriesOf(String resource) {
    return ((List<?>) LibraryFiles.read(resource)).stream().map(LibraryNames::new).toList();
  }

  /** Whether any word of a name is in a list. */
  public boolean hasWord(String meaning, String name) {
    int from = 0;
    for (int i = 1; i <= name.length(); i++) {
      boolean ends =
          i == name.length()
              || !Character.isLetter(name.charAt(i))
              || (Character.isUpperCase(name.charAt(i))
                  && Character.isLowerCase(name.charAt(i - 1)));
      if (ends) {
        if (has(meaning, name.substring(from, i).toLowerCase(Locale.ROOT))) {
          return true;
        }
        from = i < name.length() && !Character.isLetter(name.charAt(i)) ? i + 1 : i;
      }
    }
    return false;
  }

  /** Whether a name as a whole is in a list. */
  public boolean has(String meaning, String name) {
    return all(meaning).contains(name);
  }

  /** A list, in the order of the file. */
  public Set<String> all(String meaning) {
    Set<String> known = lists.get(meaning);
    if (known == null) {
      throw new IllegalArgumentException("no such list: " + meaning);
    }
    return known;
  }

  /** The value of an entry that has only one. */
  public String one(String meaning) {
    return all(meaning).iterator().next();
  }

  /** A list of regular expressions as one that matches what any of them does. */
  public Pattern pattern(String meaning) {
    return patterns.computeIfAbsent(
        meaning, list -> Pattern.compile("(?:" + String.join(")|(?:", all(list)) + ")"));
  }

  /** Whether a name as a whole matches such a list. */
  public boolean matches(String meaning, String name) {
    return names
        .computeIfAbsent(meaning, list -> NamePattern.of(pattern(list).pattern()))
        .matches(name);
  }

  /** An optional list. */
  public Set<String> any(String meaning) {
    return lists.getOrDefault(meaning, Set.of());
  }

  /** An optional list in which a name can be repeated. */
  public List<String> sequence(String meaning) {
    return sequences.getOrDefault(meaning, List.of());
  }

  /** A table, in the order of the file. */
  public Map<String, String> table(String meaning) {
    Map<String, String> known = tables.get(meaning);
    if (known == null) {
      throw new IllegalArgumentException("no such table: " + meaning);
    }
    return known;
  }

  /** The names of all tables. */
  public Set<String> tables() {
    return Collections.unmodifiableSet(tables.keySet());
  }

  /** The lists whose items are entries of their own, by their names. */
  public Map<String, List<LibraryNames>> groups() {
    return Collections.unmodifiableMap(groups);
  }
}
