package godmode.core.function;

import godmode.core.dependency.SystemFunction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Groups and names the routes of one service. */
final class RouteGroups {
  /** With more subjects than these, a group is no longer a part of the service that has a name. */
  private static final int MAX_SUBJECTS = 4;

  private final ServiceName service;
  private final Map<SystemFunction, RouteMeaning> meanings;
  private final Function<List<SystemFunction>, Object> needs;

  /**
   * Takes the routes of a service.
   *
   * @param needs gives equal values for routes that need the same components in the same way
   */
  RouteGroups(
      ServiceName service,
      Map<SystemFunction, RouteMeaning> meanings,
      Function<List<SystemFunction>, Object> needs) {
    this.service = service;
    this.meanings = meanings;
    this.needs = needs;
  }

  /**
   * Routes with a known phrase stay by themselves. The others are grouped by their subject and by
   * whether they read, and groups with equal needs are then joined.
   */
  List<Candidate> candidates() {
    List<Candidate> candidates = new ArrayList<>();
    List<SystemFunction> others = new ArrayList<>();
    meanings.forEach(
        (route, meaning) -> {
          if (meaning.isForOperators()) {
            candidates.add(new Candidate(service.use(), Candidate.Kind.TOOL, List.of(route)));
          } else if (meaning.phrase().isPresent()) {
            candidates.add(
                new Candidate(meaning.phrase().get(), kind(List.of(route)), List.of(route)));
          } else {
            others.add(route);
          }
        });
    Collection<List<SystemFunction>> groups =
        grouped(others, it -> List.of(key(subject(it)), meaning(it).reads()));
    for (List<List<SystemFunction>> equal : grouped(groups, needs)) {
      candidates.add(named(equal.stream().flatMap(List::stream).toList()));
    }
    return candidates;
  }

  private Candidate named(List<SystemFunction> routes) {
    List<List<String>> subjects =
        grouped(routes, it -> key(subject(it))).stream()
            .sorted(Comparator.comparing(it -> -it.size()))
            .map(it -> subject(it.get(0)))
            .filter(it -> !it.isEmpty())
            .toList();
    Candidate.Kind kind = kind(routes);
    String verb = verb(routes);
    if (subjects.size() == 1 && !verb.isEmpty()) {
      return new Candidate(Phrase.subject(subjects.get(0)).after(verb), kind, routes);
    }
    Optional<List<String>> own =
        subjects.stream().filter(it -> key(it).equals(key(service.subject()))).findFirst();
    if (own.isPresent() && !verb.isEmpty()) {
      return new Candidate(Phrase.subject(own.get()).after(verb), kind, routes);
    }
    if (subjects.size() == 2 && !verb.isEmpty()) {
      Phrase first = Phrase.subject(subjects.get(0));
      String both = verb + " " + first.text() + " and " + Phrase.subject(subjects.get(1)).text();
      if (both.length() <= Phrase.MAX_LENGTH) {
        return new Candidate(new Phrase(both, first.weight()), kind, routes);
      }
    }
    return subjects.size() > MAX_SUBJECTS
        ? new Candidate(service.use(), Candidate.Kind.USE, List.copyOf(meanings.keySet()))
        : new Candidate(service.use(), kind, routes);
  }

  /** One that is true of all the routes; empty if none says what it does. */
  private String verb(List<SystemFunction> routes) {
    List<String> verbs = routes.stream().map(it -> meaning(it).verb()).distinct().toList();
    if (verbs.size() == 1) {
      return verbs.get(0);
    }
    return routes.stream().allMatch(it -> meaning(it).changes()) ? RouteMeaning.CHANGE : "manage";
  }

  private Candidate.Kind kind(List<SystemFunction> routes) {
    if (routes.stream().anyMatch(it -> meaning(it).changes())) {
      return Candidate.Kind.CHANGING;
    }
    return routes.stream().allMatch(it -> meaning(it).reads())
        ? Candidate.Kind.READING
        : Candidate.Kind.USE;
  }

  private RouteMeaning meaning(SystemFunction route) {
    return Objects.requireNonNull(meanings.get(route));
  }

  private List<String> subject(SystemFunction route) {
    return meaning(route).subject();
  }

  private static String key(List<String> subject) {
    return Vocabulary.stem(Phrase.subject(subject).text());
  }

  static <T> Collection<List<T>> grouped(Collection<T> items, Function<T, Object> key) {
    return items.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
