package godmode.cli.serve;

import godmode.cli.Godmode;
import godmode.engine.Engine;
import godmode.engine.operation.Limits;
import godmode.engine.operation.Operations;
import godmode.engine.operation.Workspace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Calls the program through each of its interfaces. */
final class Interfaces {
  private static final Engine ENGINE = Engine.bundled();

  private Interfaces() {}

  static Operations operations(Path root) {
    return operations(root, Clock.systemUTC());
  }

  private static Operations operations(Path root, Clock clock) {
    return Operations.of(ENGINE, Workspace.confined(root, false), Limits.STANDARD, clock, "");
  }

  static HttpServer server(Path root, Optional<ApiKey> key) {
    return server(root, key, Clock.systemUTC());
  }

  static HttpServer server(Path root, Optional<ApiKey> key, Clock clock) {
    return HttpServer.start(
        operations(root, clock),
        ServerSettings.of(ServerSettings.HOST, 0, key),
        defect -> {
          throw new IllegalStateException(defect);
        });
  }

  /** What the command line prints for a request. */
  static String run(Path folder, String operation, String request) throws IOException {
    Path input = Files.writeString(folder.resolve("request.json"), request);
    StringWriter out = new StringWriter();
    Godmode.run(
        new PrintWriter(out),
        new PrintWriter(new StringWriter()),
        new Godmode.RunContext(Clock.systemUTC(), false, false, ""),
        "run",
        operation,
        "--input",
        input.toString());
    return out.toString();
  }

  /** What came back: the status, the headers and the body. */
  record Answer(int status, String headers, String body) {}

  static Answer post(URI server, String path, String body, String... headers) throws IOException {
    return send(
        server,
        "POST " + path + " HTTP/1.1",
        body,
        headers.length > 0 ? headers : new String[] {"Content-Type: application/json"});
  }

  /** Sends exactly this; a client library would not let us send strange headers. */
  static Answer send(URI server, String line, String body, String... headers) throws IOException {
    return send(server, Duration.ofSeconds(90), line, body, headers);
  }

  /** The same, with a limit on the wait for the answer. */
  static Answer send(URI server, Duration limit, String line, String body, String... headers)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    String all = String.join("\r\n", headers);
    String host = all.contains("Host:") ? "" : "Host: " + server.getAuthority() + "\r\n";
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket.setSoTimeout((int) limit.toMillis());
      String head =
          line
              + "\r\n"
              + host
              + (all.isEmpty() ? "" : all + "\r\n")
              + (all.contains("Content-Length:") ? "" : "Content-Length: " + bytes.length + "\r\n")
              + "Connection: close\r\n\r\n";
      ByteArrayOutputStream whole = new ByteArrayOutputStream();
      whole.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
      whole.writeBytes(bytes);
      socket.getOutputStream().write(whole.toByteArray());
      return answer(socket.getInputStream());
    }
  }

  private static Answer answer(InputStream in) throws IOException {
    String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    int end = text.indexOf("\r\n\r\n");
    if (end < 0) {
      throw new IOException("no response");
    }
    return new Answer(
        Integer.parseInt(text.substring(9, 12)), text.substring(0, end), text.substring(end + 4));
  }
}
