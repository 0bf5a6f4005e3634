package godmode.core.dependency;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One item of {@code covers} in the design record, where people list which functions of the system
 * (routes, listeners and schedules) make up something that users do.
 *
 * <p>An item is a service, or an entry such as {@code POST /orders}. In an entry, {@code *} stands
 * for any text, and {@code of SERVICE} after it leaves out the equal entries of other services.
 * {@code requests of SERVICE} and {@code background work of SERVICE} divide a service. Commas do
 * not count, because they separate the items.
 *
 * @param text the item as it is written
 */
public record Cover(String text) {
  public static final String OF = " of ";
  public static final String ANY_METHOD = "* ";

  /** Before {@code of SERVICE}: all the work for which a caller waits. */
  public static final String REQUESTS = "requests";

  /** Before {@code of SERVICE}: all its listeners and schedules. */
  public static final String BACKGROUND = "background work";

  /** The functions that some of the items cover, in their own order. */
  public static List<SystemFunction> members(List<String> items, List<SystemFunction> functions) {
    List<Cover> covers = items.stream().map(it -> new Cover(it.replace(",", ""))).toList();
    return functions.stream().filter(it -> anyHas(covers, it)).toList();
  }

  private static boolean anyHas(List<Cover> covers, SystemFunction function) {
    String entry = entryOf(function).replace(",", "");
    for (Cover cover : covers) {
      if (cover.has(function, entry)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The functions that belong to one list of items. Another list that covers only a part of them
   * takes that part away, unless the part is all the work of a service that the items name.
   *
   * @param allItemLists the items of each user function
   */
  public static List<SystemFunction> ownMembers(
      List<String> items, List<List<String>> allItemLists, List<SystemFunction> functions) {
    List<SystemFunction> covered = members(items, functions);
    Set<SystemFunction> takenByNarrowerLists =
        allItemLists.stream()
            .map(it -> members(it, functions))
            // A narrower list covers a proper subset of these functions.
            .filter(it -> it.size() < covered.size() && covered.containsAll(it))
            .flatMap(List::stream)
            .collect(Collectors.toCollection(HashSet::new));
    // An item names a service if it equals the id of the service that handles a covered function.
    // Such a service would be lost if the narrower lists took all its functions.
    List<String> lostServices =
        items.stream()
            .filter(
                item -> covered.stream().anyMatch(it -> it.starts().get(0).handler().equals(item)))
            .filter(service -> takenByNarrowerLists.containsAll(members(List.of(service), covered)))
            .toList();
    members(lostServices, covered).forEach(takenByNarrowerLists::remove);
    List<SystemFunction> remaining =
        covered.stream().filter(it -> !takenByNarrowerLists.contains(it)).toList();
    // A list that would lose every function keeps them all.
    return remaining.isEmpty() ? covered : remaining;
  }

  /** The name of a function without the service that tells it apart from an equal one. */
  public static String entryOf(SystemFunction function) {
    return withoutService(function.name(), function.starts().get(0).handler());
  }

  /**
   * A text without {@code of SERVICE} at its end. It avoids concatenation because it runs for each
   * pair of item and route.
   */
  private static String withoutService(String text, String service) {
    int end = text.length() - service.length() - OF.length();
    return text.endsWith(service) && text.startsWith(OF, end) ? text.substring(0, end) : text;
  }

  /**
   * Whether this item covers the function.
   *
   * @param entry the name of the function without its service, such as {@code POST /orders}
   */
  private boolean has(SystemFunction function, String entry) {
    for (SystemFunction.Start start : function.starts()) {
      // A start is a place where the work of the function begins, and its handler is a service id.
      String service = start.handler().replace(",", "");
      String pattern = withoutService(text, service);
      String workKind = start.by() == SystemFunction.Cause.REQUEST ? REQUESTS : BACKGROUND;
      if (text.equals(service)
          // The words "requests" and "background work" only count if "of SERVICE" followed them.
          || (pattern.length() < text.length() && pattern.equals(workKind))
          || matches(pattern, entry)
          // "* /orders" also covers the entry "/orders", which names no method.
          || (pattern.startsWith(ANY_METHOD + "/")
              && matches(pattern.substring(ANY_METHOD.length()), entry))) {
        return true;
      }
    }
    return false;
  }

  private static boolean matches(String pattern, String entry) {
    int firstStar = pattern.indexOf('*');
    // A pattern with an asterisk cannot equal an entry that lacks its prefix, so this rejects it
    // early.
    if (firstStar < 0 || !entry.regionMatches(0, pattern, 0, firstStar)) {
      return pattern.equals(entry);
    }
    String[] literals = pattern.split("\\*", -1);
    int searchStart = literals[0].length();
    for (int i = 1; i < literals.length - 1; i++) {
      int matchStart = entry.indexOf(literals[i], searchStart);
      if (matchStart < 0) {
        return false;
      }
      searchStart = matchStart + literals[i].length();
    }
    return entry.substring(searchStart).endsWith(literals[literals.length - 1]);
  }
}
