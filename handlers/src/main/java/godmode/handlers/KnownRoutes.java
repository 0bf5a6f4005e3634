package godmode.handlers;

import godmode.core.evidence.Handler;
import godmode.handlers.describe.DescribedHandler;
import godmode.handlers.trace.Texts;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The routes of all traced components, so that a request can be matched with its handler. */
final class KnownRoutes {
  private final Map<String, Set<String>> byOwner = new HashMap<>();

  /** By target and request. Many handlers make the same request. */
  private final Map<List<String>, String> calledRoutes = new HashMap<>();

  void add(DescribedHandler described) {
    if (described.kind() == Handler.TriggerKind.ROUTE) {
      byOwner
          .computeIfAbsent(described.handler().owner(), key -> new LinkedHashSet<>())
          .add(described.handler().trigger().function());
      calledRoutes.clear();
    }
  }

  /** The name of the route that a request reaches; empty if that is not known. */
  String called(String target, String request) {
    return calledRoutes.computeIfAbsent(List.of(target, request), key -> find(target, request));
  }

  private String find(String target, String request) {
    Set<String> routes = byOwner.get(target);
    if (routes == null) {
      return request.contains(Texts.GAP) ? "" : request;
    }
    // A route with fewer parameters is the more exact match.
    return routes.stream()
        .filter(it -> !request.isEmpty() && matches(it, request))
        .min(
            Comparator.comparingLong(
                it -> it.chars().filter(character -> character == '{').count()))
        .orElse("");
  }

  private static boolean matches(String route, String request) {
    String[] routeParts = route.split("/", -1);
    String[] requestParts = request.split("/", -1);
    boolean isSameMethod =
        routeParts[0].isEmpty()
            || requestParts[0].isEmpty()
            || routeParts[0].equals(requestParts[0]);
    return isSameMethod
        && routeParts.length == requestParts.length
        && IntStream.range(1, routeParts.length)
            .allMatch(
                i ->
                    routeParts[i].startsWith("{")
                        || routeParts[i].equalsIgnoreCase(requestParts[i]));
  }
}
