package godmode.core.function;

import godmode.core.dependency.Cover;
import godmode.core.dependency.SystemFunction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Describes some functions of a deployment with few items, which also take in later routes. */
final class ShortestCovers {
  private ShortestCovers() {}

  /** An item covers others than the members only where no item can tell them apart. */
  static List<String> of(List<SystemFunction> members, List<SystemFunction> all) {
    Set<SystemFunction> wanted = new HashSet<>(members);
    Set<SystemFunction> open = new LinkedHashSet<>(members);
    List<String> items = new ArrayList<>();
    while (!open.isEmpty()) {
      List<String> choices = choices(open.iterator().next());
      String best = choices.get(choices.size() - 1);
      long most = 0;
      for (String choice : choices) {
        List<SystemFunction> covered = Cover.members(List.of(choice), all);
        long count = covered.stream().filter(open::contains).count();
        if (count > most && wanted.containsAll(covered)) {
          best = choice;
          most = count;
        }
      }
      items.add(best);
      open.removeAll(new HashSet<>(Cover.members(List.of(best), all)));
    }
    return items;
  }

  /** Items that cover a function. Of two that cover equally many, the earlier is taken. */
  private static List<String> choices(SystemFunction function) {
    String service = function.starts().get(0).handler();
    String entry = Cover.entryOf(function);
    List<String> patterns = new ArrayList<>();
    if (RouteMeaning.isRoute(entry)) {
      String method = RouteMeaning.methodOf(entry);
      for (String path : paths(RouteMeaning.pathOf(entry))) {
        patterns.add(method.isEmpty() ? path : method + " " + path);
        patterns.add(Cover.ANY_METHOD + path);
      }
    } else if (entry.contains(" ")) {
      patterns.add(entry.substring(0, entry.indexOf(' ')) + " *");
    }
    patterns.add(entry);
    Stream<String> entries =
        patterns.stream()
            .flatMap(
                it ->
                    it.endsWith(" *") || it.endsWith(" /*") || it.equals("/*")
                        ? Stream.of(it + Cover.OF + service)
                        : Stream.of(it, it + Cover.OF + service));
    // A later route of the service need not belong to this function, so its name comes last.
    return (RouteMeaning.isRoute(entry)
            ? Stream.concat(entries, Stream.of(service, entry + Cover.OF + service))
            : Stream.concat(Stream.of(service), entries))
        .map(it -> it.replace(",", ""))
        .toList();
  }

  /** Patterns for a path: its prefixes from the longest, and then the path itself. */
  private static List<String> paths(String path) {
    List<String> paths = new ArrayList<>();
    String prefix = path.replaceFirst("/?[{<*].*", "");
    while (prefix.length() > 1) {
      paths.add(prefix + "*");
      paths.add(prefix + "/*");
      prefix = prefix.substring(0, prefix.lastIndexOf('/'));
    }
    paths.add(path);
    paths.add("/*");
    return paths.stream()
        .filter(it -> !it.endsWith("/*") || path.startsWith(it.substring(0, it.length() - 1)))
        .toList();
  }
}
