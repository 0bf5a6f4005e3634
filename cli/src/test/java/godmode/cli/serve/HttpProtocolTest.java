package godmode.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpProtocolTest {
  private static final String HEALTH = "GET /api/v1/health HTTP/1.1";
  private static final String POST_START =
      "POST /api/v1/explain HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
          + "Content-Length: 50\r\n\r\n{";

  @TempDir private Path root;

  @Test
  void errors_use_problem_details_and_405_names_the_allowed_methods() throws IOException {
    try (HttpServer server = Interfaces.server(root, Optional.empty())) {
      URI at = server.address();
      assertThat(Interfaces.send(at, "GET /api/v1/review HTTP/1.1", "").headers())
          .contains("Allow: POST");
      assertThat(Interfaces.post(at, "/api/v1/health", "{}").headers())
          .contains("Allow: GET, HEAD");
      assertThat(
              Interfaces.post(at, "/api/v1/review", "{}", "Content-Type: application/jsonl")
                  .status())
          .isEqualTo(415);
      assertThat(
              Interfaces.post(
                      at,
                      HttpApi.SKILL,
                      "\uFEFF{\"topic\":\"cap\"}",
                      "Content-Type: Application/JSON; charset=utf-8")
                  .status())
          .isEqualTo(200);
      Map<Integer, Interfaces.Answer> errors =
          Map.of(
              400, Interfaces.send(at, "GET /api/%2e%2e/x HTTP/1.1", ""),
              431, Interfaces.send(at, HEALTH, "", "X: " + "a".repeat(17_000)),
              505, Interfaces.send(at, "GET / HTTP/7.0", ""));
      errors.forEach(
          (status, answer) -> {
            assertThat(answer.headers()).contains("application/problem+json");
            assertThat(answer.body()).contains("\"status\": " + status);
          });
    }
  }

  @Test
  void slowly_sent_headers_and_bodies_hit_the_deadline() throws Exception {
    ServerSettings quick =
        new ServerSettings(
            ServerSettings.HOST,
            0,
            Optional.empty(),
            100,
            Duration.ofMillis(200),
            Duration.ofSeconds(10),
            1,
            1,
            2);
    try (HttpServer server = HttpServer.start(Interfaces.operations(root), quick, defect -> {});
        Socket body = connect(server, POST_START);
        Socket headers = connect(server, HEALTH + "\r\nX: ")) {
      assertThat(new String(body.getInputStream().readNBytes(12), StandardCharsets.UTF_8))
          .isEqualTo("HTTP/1.1 408");
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 100; i++) {
                  headers.getOutputStream().write('a');
                  Thread.sleep(100);
                }
              })
          .isInstanceOf(SocketException.class);
    }
  }

  @Test
  void stalled_connections_give_way_to_a_prompt_client() throws IOException {
    List<Socket> stalled = new ArrayList<>();
    try (HttpServer server = Interfaces.server(root, Optional.empty())) {
      for (int i = 0; i < SlowConnectionCloser.CONNECTIONS_MAX; i++) {
        stalled.add(connect(server, i % 2 == 0 ? HEALTH + "\r\nX: " : POST_START));
      }
      assertThat(Interfaces.send(server.address(), Duration.ofSeconds(8), HEALTH, "").status())
          .isEqualTo(200);
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }

  private static Socket connect(HttpServer server, String start) throws IOException {
    Socket socket = new Socket(server.address().getHost(), server.address().getPort());
    socket.setSoTimeout(10_000);
    socket.getOutputStream().write(start.getBytes(StandardCharsets.UTF_8));
    return socket;
  }
}
