package godmode.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import godmode.cli.serve.Interfaces.Answer;
import godmode.engine.UserError;
import godmode.engine.operation.RequestJson;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpServerTest {
  private static final String KEY = "a-key-that-nobody-guesses";
  private static final String ADVICE = "{\"topic\":\"cap\"}";
  private static final String JSON = "Content-Type: application/json";

  @TempDir private Path root;

  @Test
  void each_error_has_its_http_status() throws IOException {
    try (HttpServer server = Interfaces.server(root, Optional.empty())) {
      URI at = server.address();
      assertThat(Interfaces.post(at, HttpApi.SKILL, ADVICE).status()).isEqualTo(200);
      assertProblem(Interfaces.post(at, HttpApi.SKILL, "{"), 400, "invalid-json");
      assertProblem(Interfaces.post(at, HttpApi.SKILL, "{}"), 422, "missing-field");
      assertProblem(Interfaces.post(at, "/api/v1/none", "{}"), 404, "no-such-resource");
      assertProblem(
          Interfaces.post(at, "/api/v1/explain", "{\"name\":\"zzzzz\"}"), 404, "not-found");
      assertProblem(
          Interfaces.post(at, "/api/v1/review", "{\"path\":\"..\"}"), 422, "outside-root");
      assertProblem(
          Interfaces.post(at, HttpApi.SKILL, ADVICE, "Content-Type: text/plain"),
          415,
          "unsupported-media-type");
      // Only announced: the server answers at once, and closes while a body would be on its way.
      String large = "Content-Length: " + ((1 << 20) + 1);
      assertProblem(Interfaces.post(at, HttpApi.SKILL, "", JSON, large), 413, "too-large");
      assertProblem(
          Interfaces.send(at, "GET " + HttpApi.SKILL + " HTTP/1.1", ""), 405, "method-not-allowed");
      assertThat(Interfaces.send(at, "GET /api/v1/health HTTP/1.1", "").body()).contains("ok");
    }
  }

  private static void assertProblem(Answer answer, int status, String code) {
    assertThat(answer.status()).as(answer.body()).isEqualTo(status);
    assertThat(answer.headers()).containsIgnoringCase("application/problem+json");
    assertThat(answer.body())
        .contains("\"code\": \"" + code + "\"", "\"status\": " + status, "\"detail\": ");
  }

  @Test
  void requests_need_the_api_key_and_the_key_is_never_printed() throws IOException {
    try (HttpServer server = Interfaces.server(root, Optional.of(new ApiKey(KEY)))) {
      URI at = server.address();
      Answer without = Interfaces.post(at, HttpApi.SKILL, ADVICE);
      assertProblem(without, 401, "unauthorized");
      assertThat(without.headers()).containsIgnoringCase("WWW-Authenticate: Bearer");
      assertProblem(
          Interfaces.post(at, HttpApi.SKILL, ADVICE, JSON, "Authorization: Bearer " + KEY + "x"),
          401,
          "unauthorized");
      for (String header : new String[] {"Authorization: Bearer " + KEY, "X-API-Key: " + KEY}) {
        assertThat(Interfaces.post(at, HttpApi.SKILL, ADVICE, JSON, header).status())
            .isEqualTo(200);
      }
      assertThat(new ApiKey(KEY).toString()).doesNotContain(KEY);
    }
  }

  @Test
  void cross_site_requests_to_the_local_server_are_rejected() throws IOException {
    try (HttpServer server = Interfaces.server(root, Optional.empty())) {
      URI at = server.address();
      String own = "Origin: http://" + at.getAuthority();
      assertThat(Interfaces.post(at, HttpApi.SKILL, ADVICE, JSON, own).status()).isEqualTo(200);
      for (String foreign :
          new String[] {
            "Origin: https://example.com", "Origin: null", "Sec-Fetch-Site: cross-site"
          }) {
        assertProblem(
            Interfaces.post(at, HttpApi.SKILL, ADVICE, JSON, foreign), 403, "foreign-page");
      }
      assertProblem(
          Interfaces.post(at, HttpApi.SKILL, ADVICE, JSON, "Host: rebound.example:8181"),
          403,
          "foreign-host");
    }
  }

  @Test
  void without_an_api_key_only_local_clients_are_served() {
    ServerSettings everywhere = ServerSettings.of("0.0.0.0", 0, Optional.empty());

    assertThatThrownBy(
            () -> HttpServer.start(Interfaces.operations(root), everywhere, defect -> {}))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("GODMODE_API_KEY");
  }

  @Test
  void concurrent_requests_are_limited_per_client_and_in_total() throws Exception {
    ServerSettings few =
        new ServerSettings(
            "", 0, Optional.empty(), 1, Duration.ZERO, Duration.ofSeconds(10), 1, 1, 2);
    CountDownLatch end = new CountDownLatch(1);
    try (RequestExecutor executor = new RequestExecutor(few)) {
      CompletableFuture<Boolean> first = started(executor, "one", end);
      CompletableFuture<Boolean> second = started(executor, "one", end);
      while (executor.inProgress() < 2 && !first.isDone() && !second.isDone()) {
        Thread.onSpinWait();
      }
      assertRefused(executor, "one", 429);
      assertRefused(executor, "other", 503);
      end.countDown();
      assertThat(first.get(10, TimeUnit.SECONDS) && second.get(10, TimeUnit.SECONDS)).isTrue();
    }
  }

  private static CompletableFuture<Boolean> started(
      RequestExecutor executor, String client, CountDownLatch end) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return executor.run(client, () -> end.await(10, TimeUnit.SECONDS));
          } catch (Exception refused) {
            return false;
          }
        },
        task -> new Thread(task).start()); // the common pool may have a single thread
  }

  private static void assertRefused(RequestExecutor executor, String client, int status) {
    assertThatThrownBy(() -> executor.run(client, () -> true))
        .isInstanceOfSatisfying(
            HttpProblem.Thrown.class,
            refused -> assertThat(refused.problem().status()).isEqualTo(status));
  }

  @Test
  void a_request_that_takes_too_long_is_ended() {
    ServerSettings brief =
        new ServerSettings(
            "", 0, Optional.empty(), 1, Duration.ZERO, Duration.ofMillis(20), 1, 1, 1);
    try (RequestExecutor executor = new RequestExecutor(brief)) {
      assertThatThrownBy(
              () ->
                  executor.run(
                      "one",
                      () -> {
                        Thread.sleep(10_000);
                        return true;
                      }))
          .isInstanceOfSatisfying(
              HttpProblem.Thrown.class,
              late -> assertThat(late.problem().code()).isEqualTo("time-limit"));
    }
  }

  /** Stands still when somebody asks for the time, until it is told to go on. */
  private static final class StoppedClock extends Clock {
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch end = new CountDownLatch(1);

    @Override
    public Instant instant() {
      asked.countDown();
      try {
        assertThat(end.await(30, TimeUnit.SECONDS)).isTrue();
      } catch (InterruptedException stopped) {
        throw new IllegalStateException(stopped);
      }
      return Instant.EPOCH;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  @Test
  void stopping_ends_the_running_requests_first() throws Exception {
    Files.writeString(root.resolve("compose.yaml"), "services: {db: {image: 'postgres:16'}}\n");
    StoppedClock clock = new StoppedClock();
    HttpServer server = Interfaces.server(root, Optional.empty(), clock);
    URI at = server.address();
    CompletableFuture<Answer> slow = new CompletableFuture<>();
    new Thread(() -> slow.complete(posted(at, "/api/v1/detect", "{}"))).start();
    assertThat(clock.asked.await(30, TimeUnit.SECONDS)).isTrue();
    Thread closing = new Thread(server::close);
    closing.start();
    while (isServing(at)) {
      Thread.onSpinWait();
    }
    assertThat(slow).isNotDone();
    clock.end.countDown();

    assertThat(slow.get(30, TimeUnit.SECONDS).status()).isEqualTo(200);
    closing.join();
  }

  private static Answer posted(URI at, String path, String body) {
    try {
      return Interfaces.post(at, path, body);
    } catch (IOException lost) {
      return new Answer(0, "", String.valueOf(lost));
    }
  }

  /** A connection that arrives just as the server stops may be neither answered nor closed. */
  private static boolean isServing(URI at) {
    try {
      return Interfaces.send(at, Duration.ofSeconds(2), "GET /api/v1/health HTTP/1.1", "").status()
          == 200;
    } catch (IOException refused) {
      return false;
    }
  }

  @Test
  void the_published_api_description_matches_the_server() throws IOException {
    String described = RequestJson.write(OpenApi.of(Interfaces.operations(root)));
    Path published = Path.of("../docs/schema/openapi.json");
    if ("accept".equals(System.getProperty("golden"))) {
      Files.writeString(published, described);
    }
    assertThat(published).content().isEqualTo(described);
  }

  @Test
  void the_page_declares_and_uses_no_external_resources() throws IOException {
    try (HttpServer server = Interfaces.server(root, Optional.empty())) {
      Answer page = Interfaces.send(server.address(), "GET / HTTP/1.1", "");
      assertThat(page.headers()).contains("default-src 'none'", "script-src 'sha256-");
      assertThat(page.body()).doesNotContain("http://", "https://", " src=", "@import");
    }
  }
}
