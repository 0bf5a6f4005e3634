package godmode.core.function;

import godmode.core.dependency.Cover;
import godmode.core.dependency.SystemFunction;
import godmode.core.naming.RouteMeaning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Describes a group of entries with few items, which also take in later routes that belong. */
final class ShortestCovers {
  private ShortestCovers() {}

  /** An item covers others than the members only where no item can tell them apart. */
  static List<String> of(Candidate candidate, List<SystemFunction> all) {
    Set<SystemFunction> wanted = new HashSet<>(candidate.members());
    Set<SystemFunction> open = new LinkedHashSet<>(candidate.members());
    Map<String, Set<SystemFunction>> items = new LinkedHashMap<>();
    while (!open.isEmpty()) {
      SystemFunction next = open.iterator().next();
      String best = ownItem(next);
      long most = 0;
      for (String choice : choices(next, candidate)) {
        List<SystemFunction> covered = Cover.members(List.of(choice), all);
        long count = covered.stream().filter(open::contains).count();
        if (count > most && covered.contains(next) && wanted.containsAll(covered)) {
          best = choice;
          most = count;
        }
      }
      Set<SystemFunction> covered = new HashSet<>(Cover.members(List.of(best), all));
      items.values().removeIf(covered::containsAll);
      items.put(best, covered);
      open.removeAll(covered);
      open.remove(next);
    }
    return List.copyOf(items.keySet());
  }

  /** Of two items that cover equally many, the earlier is taken. */
  private static List<String> choices(SystemFunction function, Candidate candidate) {
    String service = function.starts().get(0).handler();
    String entry = Cover.entryOf(function);
    boolean isAboutService =
        candidate.isBackground()
            || candidate.kind() == Candidate.Kind.USE
            || !RouteMeaning.isRoute(entry);
    List<String> choices = new ArrayList<>();
    if (isAboutService) {
      choices.add(service);
      boolean isRequest = function.starts().get(0).by() == SystemFunction.Cause.REQUEST;
      choices.add((isRequest ? Cover.REQUESTS : Cover.BACKGROUND) + Cover.OF + service);
    }
    if (candidate.isOneAction()) {
      choices.addAll(List.of(entry, ownItem(function)));
    }
    if (RouteMeaning.isRoute(entry)) {
      String method = RouteMeaning.methodOf(entry);
      for (String path : paths(RouteMeaning.pathOf(entry))) {
        for (String route : List.of((method + " " + path).strip(), Cover.ANY_METHOD + path)) {
          // "GET /*" would also take in the routes of a service that is added later.
          if (!path.equals("/*")) {
            choices.add(route);
          }
          choices.add(route + Cover.OF + service);
        }
      }
    } else {
      choices.add(entry);
    }
    return choices.stream().map(it -> it.replace(",", "")).toList();
  }

  private static String ownItem(SystemFunction function) {
    return (Cover.entryOf(function) + Cover.OF + function.starts().get(0).handler())
        .replace(",", "");
  }

  /** Patterns for a path: its prefixes from the longest, the path itself, and any path. */
  private static List<String> paths(String path) {
    List<String> paths = new ArrayList<>();
    String prefix = path.replaceFirst("/?[{<*].*", "");
    while (prefix.length() > 1) {
      paths.addAll(List.of(prefix + "*", prefix + "/*"));
      prefix = prefix.substring(0, prefix.lastIndexOf('/'));
    }
    paths.addAll(List.of(path, "/*"));
    return paths;
  }
}
