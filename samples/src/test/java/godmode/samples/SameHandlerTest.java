package godmode.samples;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.analysis.delivery.Delivery;
import godmode.core.analysis.dependency.MessagePath;
import godmode.core.assembly.evidence.DetectedWiring;
import godmode.core.assembly.evidence.Handler;
import godmode.core.assembly.evidence.Wiring;
import godmode.core.facts.vocabulary.EnumSpelling;
import godmode.core.judgment.review.Review;
import godmode.core.judgment.risk.SystemAnalysis;
import godmode.engine.Engine;
import godmode.engine.session.Session;
import godmode.engine.session.SessionRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The same handlers, written in each language. The folders of {@code same-handler} have the safe
 * form of a producer and a consumer for RabbitMQ, and one edit makes each unsafe form. Its folder
 * {@code errors} has the ways in which a route handles an error.
 */
@Tag("slow")
class SameHandlerTest {
  private static final Path SOURCES = Path.of("src", "test", "resources", "same-handler");
  private static final Engine ENGINE = Engine.bundled();
  private static final List<String> LANGUAGES =
      List.of("java", "python", "typescript", "go", "csharp");

  /** For each way to handle an error, what the route needs. */
  private static final Map<String, String> NEEDS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("uncaught", "rates waits"),
              Map.entry("otherError", "rates waits"),
              Map.entry("validated", "rates waits"),
              Map.entry("branch", "rates waits in a branch"),
              Map.entry("refused", "rates waits"),
              Map.entry("nothing", "rates unknown"),
              Map.entry("onlyUnreachable", "rates unknown"),
              Map.entry("excused", "rates unknown"),
              Map.entry("fallback", "rates optional"),
              Map.entry("readFallback", "db optional"),
              Map.entry("cached", "db optional, rates waits in a branch"),
              Map.entry("sideWrite", "db optional, rates waits"),
              Map.entry("onlyWrite", "db unknown"),
              Map.entry("excusedWrite", "db waits"),
              Map.entry("skippedWrite", "db unknown, rates unknown")));

  private static final long SEED = Long.getLong("seed", 1);
  private static final int DRAWS_PER_SPELLING = 6;

  @TempDir Path folder;

  /** Replaces the matches of a regular expression in the files of one language. */
  private record Edit(String language, String pattern, String replacement) {}

  @Test
  void the_safe_form_delivers_at_least_once() throws IOException {
    assertAll(List.of(), "at-least-once []");
  }

  @Test
  void automatic_acknowledgments_deliver_at_most_once() throws IOException {
    assertAll(
        List.of(
            new Edit("java", "channel\\.basic(Ack|Nack).*", ""),
            new Edit("java", "\"orders\", false, onOrder", "\"orders\", true, onOrder"),
            new Edit("python", "channel\\.basic_(ack|nack).*", ""),
            new Edit("python", "=on_order", "=on_order, auto_ack=True"),
            new Edit("typescript", "channel\\.(ack|nack).*", ""),
            new Edit("typescript", "(?s)(channel\\.consume.*\\})\\);", "$1, { noAck: true });"),
            new Edit("go", "delivery\\.(Ack|Nack).*", ""),
            new Edit("go", "\"orders\", \"\", false", "\"orders\", \"\", true"),
            new Edit("csharp", "channel\\.Basic(Ack|Nack).*", ""),
            new Edit("csharp", "autoAck: false", "autoAck: true")),
        "at-most-once [acknowledged-before-work]");
  }

  @Test
  void rejecting_a_failed_message_loses_it() throws IOException {
    assertAll(
        List.of(
            new Edit("java", "false, true\\)", "false, false)"),
            new Edit("python", "requeue=True", "requeue=False"),
            new Edit("typescript", "nack\\(message\\)", "nack(message, false, false)"),
            new Edit("go", "Nack\\(false, true\\)", "Nack(false, false)"),
            new Edit("csharp", "requeue: true", "requeue: false")),
        "neither [dropped-after-failure]");
  }

  @Test
  void a_transient_message_is_lost_in_a_restart() throws IOException {
    assertAll(
        List.of(
            new Edit("java", "PERSISTENT_BASIC", "BASIC"),
            new Edit("python", "delivery_mode=2", "delivery_mode=1"),
            new Edit("typescript", "persistent: true", "persistent: false"),
            new Edit("go", "amqp\\.Persistent", "amqp.Transient"),
            new Edit("csharp", "Persistent = true", "Persistent = false")),
        "neither [not-persistent]");
  }

  @ParameterizedTest
  @FieldSource("LANGUAGES")
  void a_way_to_handle_an_error_gives_the_same_needs_in_every_spelling(String language)
      throws IOException {
    Spellings spellings = new Spellings(SOURCES.resolve("errors/" + language + ".txt"), SEED);
    record Route(String function, String code, String needs) {}
    List<Route> routes = new ArrayList<>();
    for (int i = 0; i < DRAWS_PER_SPELLING; i++) {
      NEEDS.forEach(
          (way, needs) -> {
            for (String code : spellings.each(way)) {
              String name = "r" + routes.size();
              routes.add(new Route("POST /" + name, code.replace("#", name), needs));
            }
          });
    }
    Path source = folder.resolve("api").resolve(spellings.any("path"));
    Files.createDirectories(source.getParent());
    Files.writeString(
        source,
        routes.stream()
            .map(Route::code)
            .collect(
                Collectors.joining(
                    "\n", spellings.any("head") + "\n", "\n" + spellings.any("tail") + "\n")));
    Files.copy(SOURCES.resolve("errors/compose.yaml"), folder.resolve("compose.yaml"));
    if (language.equals("java")) {
      Files.writeString(
          folder.resolve("api/pom.xml"), "<project><artifactId>api</artifactId></project>");
    }

    List<Wiring> wiring =
        review(folder).designs().get(0).wiring().stream().map(DetectedWiring::wiring).toList();

    assertThat(routes).extracting(Route::needs).containsAll(NEEDS.values());
    assertThat(
            routes.stream()
                .filter(it -> !needs(it.function(), wiring).equals(it.needs()))
                .map(it -> it + " has " + needs(it.function(), wiring)))
        .as("the wrong routes with the seed %d", SEED)
        .isEmpty();
    assertThat(wiring)
        .filteredOn(Handler.class::isInstance)
        .map(it -> ((Handler) it).trigger().function())
        .containsExactlyInAnyOrderElementsOf(routes.stream().map(Route::function).toList());
  }

  private static String needs(String route, List<Wiring> wiring) {
    return wiring.stream()
        .filter(Wiring.Need.class::isInstance)
        .map(Wiring.Need.class::cast)
        .filter(it -> it.route().equals(route))
        .map(
            it ->
                it.target().replaceFirst("technology:(database|postgresql)", "db")
                    + " "
                    + it.type()
                    + (it.isConditional() ? " in a branch" : ""))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** Asserts the guarantee and the causes of losses of the one path in each language. */
  private void assertAll(List<Edit> edits, String verdict) throws IOException {
    Map<String, List<String>> computed = new TreeMap<>();
    Map<String, List<String>> expected = new TreeMap<>();
    for (String language : LANGUAGES) {
      Path root = Tree.copy(SOURCES.resolve(language), folder.resolve(language));
      Files.copy(SOURCES.resolve("compose.yaml"), root.resolve("compose.yaml"));
      for (Edit edit : edits) {
        if (edit.language().equals(language)) {
          apply(edit, root);
        }
      }
      computed.put(language, paths(root));
      expected.put(language, List.of("api > orders > worker: " + verdict));
    }
    assertThat(computed).isEqualTo(expected);
  }

  private static void apply(Edit edit, Path root) throws IOException {
    Map<String, String> before = Tree.texts(root);
    for (Map.Entry<String, String> file : before.entrySet()) {
      Files.writeString(
          root.resolve(file.getKey()),
          file.getValue().replaceAll(edit.pattern(), edit.replacement()));
    }
    assertThat(Tree.texts(root)).as("the files after %s", edit).isNotEqualTo(before);
  }

  private static List<String> paths(Path root) throws IOException {
    return SystemAnalysis.of(review(root)).stream()
        .flatMap(it -> it.deliveries().stream())
        .map(SameHandlerTest::describe)
        .toList();
  }

  private static String describe(Delivery delivery) {
    MessagePath path = delivery.path();
    return "%s > %s > %s: %s %s"
        .formatted(
            path.producer(),
            path.channel(),
            path.consumer(),
            delivery.guarantee().word(),
            delivery.whole().losses().stream().map(it -> EnumSpelling.of(it.hazard())).toList());
  }

  private static Review review(Path root) throws IOException {
    return new Session(ENGINE, SessionRequest.of(List.of(root), Clock.systemUTC())).review();
  }
}
