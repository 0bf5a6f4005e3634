package godmode.core.function;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the method, the path and the handler's name say about a route.
 *
 * @param subject the words for what it is about; empty if nothing says so
 * @param verb a verb that is true of it; empty if it is unknown whether it changes anything
 * @param phrase the name of a function that it is known to be, such as "sign in"
 */
record RouteMeaning(
    List<String> subject, String verb, Optional<Phrase> phrase, boolean isForOperators) {
  static final String VIEW = "view";
  static final String CHANGE = "change";
  private static final String CREATE = "create";
  private static final Pattern ROUTE = Pattern.compile("(?:([A-Z]+) )?(/.*)");
  private static final Pattern PARAMETER = Pattern.compile(".*[{<:*(\\[$].*");

  static boolean isRoute(String name) {
    return ROUTE.matcher(name).matches();
  }

  /** Empty for a route that takes all methods. */
  static String methodOf(String route) {
    return route.substring(0, route.indexOf('/')).strip();
  }

  static String pathOf(String route) {
    return route.substring(route.indexOf('/'));
  }

  /**
   * Reads a route.
   *
   * @param handler its function in the code, such as {@code OrderController.place}; may be empty
   */
  static RouteMeaning of(String route, String handler) {
    String method = methodOf(route);
    List<String> segments = List.of(pathOf(route).split("/"));
    List<List<String>> named =
        segments.stream()
            .filter(it -> !PARAMETER.matcher(it).matches())
            .map(it -> Vocabulary.without(Vocabulary.wordsOf(it), Vocabulary.FILLER))
            .filter(it -> !it.isEmpty())
            .toList();
    List<String> last = named.isEmpty() ? List.of() : named.get(named.size() - 1);
    List<String> subject = subject(named, handler);
    boolean endsWithName =
        !segments.isEmpty() && !PARAMETER.matcher(segments.get(segments.size() - 1)).matches();
    boolean endsWithSubject = endsWithName && !subject.isEmpty() && nouns(last).equals(subject);
    boolean endsWithVerb = !last.isEmpty() && nouns(last).isEmpty();
    String verb = verb(method, named, handler, endsWithSubject || endsWithVerb);
    List<String> object = method.isEmpty() && !endsWithVerb ? nouns(last) : subject;
    Optional<Phrase> phrase =
        action(named)
            .or(
                () ->
                    Vocabulary.TO_CREATE
                        .phraseOfLast(object)
                        .filter(unused -> Vocabulary.CREATING.has(verb)))
            .or(() -> Vocabulary.TO_READ.phraseOfLast(subject).filter(unused -> verb.equals(VIEW)));
    return new RouteMeaning(
        subject, verb, phrase, !named.isEmpty() && Vocabulary.TOOL_PATH.hasAny(named.get(0)));
  }

  boolean reads() {
    return verb.equals(VIEW);
  }

  boolean changes() {
    return !verb.isEmpty() && !reads();
  }

  /** The first segment with a noun, unless a later one weighs more; else the controller. */
  private static List<String> subject(List<List<String>> named, String handler) {
    List<List<String>> subjects =
        named.stream().map(RouteMeaning::nouns).filter(it -> !it.isEmpty()).toList();
    if (subjects.isEmpty()) {
      List<String> owner = Vocabulary.wordsOf(handler.replaceFirst("\\.?[^.]*$", ""));
      return owner.contains("controller")
          ? Vocabulary.without(owner, Vocabulary.FILLER)
          : List.of();
    }
    return subjects.stream()
        .filter(
            it -> Vocabulary.TO_CREATE.phraseOfLast(it).filter(p -> p.weight() == 5).isPresent())
        .findFirst()
        .orElse(subjects.get(0));
  }

  private static List<String> nouns(List<String> words) {
    return !words.isEmpty() && isVerb(words.get(0)) ? words.subList(1, words.size()) : words;
  }

  /** A plural, such as "imports", is no verb. */
  private static boolean isVerb(String word) {
    return !Vocabulary.without(
                List.of(word), Vocabulary.READING, Vocabulary.CREATING, Vocabulary.CHANGING)
            .contains(word)
        && (!word.endsWith("s") || word.endsWith("ss"));
  }

  private static Optional<Phrase> action(List<List<String>> named) {
    return named.stream()
        .skip(Math.max(0, named.size() - 2))
        .map(words -> String.join("", words))
        .filter(it -> !it.endsWith("s"))
        .flatMap(it -> Vocabulary.ACTION.phrase(it).stream())
        .findFirst();
  }

  /**
   * The verb of the path, else that of the method, which the handler's name can refine.
   *
   * @param isAboutSubject false if the path goes on to something that belongs to its subject
   */
  private static String verb(
      String method, List<List<String>> named, String handler, boolean isAboutSubject) {
    Optional<String> written =
        named.stream().map(it -> it.get(0)).filter(RouteMeaning::isVerb).reduce((a, b) -> b);
    if (written.isEmpty() && (method.equals("GET") || method.equals("HEAD"))) {
      return VIEW;
    }
    Optional<String> verb =
        written.or(
            () ->
                Vocabulary.wordsOf(handler.substring(handler.lastIndexOf('.') + 1)).stream()
                    .limit(1)
                    .filter(RouteMeaning::isVerb)
                    .findFirst());
    if (verb.filter(Vocabulary.READING::has).isPresent()) {
      return VIEW;
    }
    if (verb.isEmpty() && method.isEmpty()) {
      return "";
    }
    return isAboutSubject ? verb.orElse(method.equals("POST") ? CREATE : CHANGE) : CHANGE;
  }
}
