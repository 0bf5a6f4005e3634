package godmode.cli.serve;

import godmode.cli.serve.HttpProblem.Status;
import godmode.cli.serve.HttpProblem.Thrown;
import godmode.engine.operation.Operation;
import godmode.engine.operation.Operations;
import godmode.engine.operation.Refused;
import godmode.engine.operation.RequestJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Translates between HTTP and the operations. */
final class HttpApi extends Handler.Abstract {
  static final String ROOT = "/api/v1/";

  /** The path of the operation "advise", which is published as a skill for agents. */
  static final String SKILL = ROOT + "skills/arch-distributed";

  private static final String JSON = "application/json";
  private static final int CHUNK_BYTES = 8192;

  private final Map<String, Operation<?, ?>> operationsByPath = new LinkedHashMap<>();
  private final Map<String, Document> documentsByPath = new LinkedHashMap<>();
  private final ServerSettings settings;
  private final AccessControl accessControl;
  private final RequestExecutor executor;
  private final SlowConnectionCloser connectionCloser;

  /** Receives the exceptions that are bugs of godmode rather than mistakes of the client. */
  private final Consumer<Throwable> defectLog;

  /** A response body and its media type. */
  private record Document(String type, String text) {}

  HttpApi(
      Operations operations,
      ServerSettings settings,
      RequestExecutor executor,
      SlowConnectionCloser connectionCloser,
      Consumer<Throwable> defectLog) {
    this.connectionCloser = connectionCloser;
    this.settings = settings;
    this.accessControl = new AccessControl(settings);
    this.executor = executor;
    this.defectLog = defectLog;
    operations.all().forEach(it -> operationsByPath.put(path(it), it));
    String openApiJson = RequestJson.write(OpenApi.of(operations));
    documentsByPath.put(ROOT + "openapi.json", new Document(JSON, openApiJson));
    documentsByPath.put(ROOT + "health", new Document(JSON, "{\"status\": \"ok\"}\n"));
    documentsByPath.put("/", new Document("text/html; charset=utf-8", ApiPlaygroundPage.TEXT));
  }

  /** The path of an operation. */
  static String path(Operation<?, ?> operation) {
    return operation.name().equals(Operations.SKILL) ? SKILL : ROOT + operation.name();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    connectionCloser.awaitClient(connection(request));
    Document answer;
    int status = 200;
    try {
      answer = answer(request, response);
      // Thrown is a refusal by the HTTP layer, and Refused one by the operation.
    } catch (Thrown refused) {
      status = refused.problem().status();
      answer = problemDocument(refused.problem(), response);
    } catch (Refused refused) {
      HttpProblem problem =
          HttpProblem.of(refused.problem(), RequestJson.word(refused.problem().code()));
      status = problem.status();
      answer = problemDocument(problem, response);
    } catch (Exception defect) {
      defectLog.accept(defect);
      status = Status.DEFECT.code();
      answer =
          problemDocument(
              HttpProblem.of(Status.DEFECT, "defect", "godmode failed; its log has the reason"),
              response);
    }
    // The client gets a fresh deadline for reading the response.
    connectionCloser.awaitClient(connection(request));
    return send(request, response, status, answer, callback);
  }

  /** Answers the errors that Jetty finds before a request reaches {@link #handle}. */
  static boolean protocolError(Request request, Response response, Callback callback) {
    int status = response.getStatus();
    String title = HttpStatus.getMessage(status);
    String detail =
        HttpStatus.isClientError(status)
            ? "the request is not valid HTTP, or its path or headers are ambiguous or too long"
            : "the server cannot handle this request";
    String code = title.toLowerCase(Locale.ROOT).replace(' ', '-');
    // No field of the request is at fault, so there is neither a field nor a list of values.
    HttpProblem problem =
        new HttpProblem("about:blank", title, status, detail, code, "", List.of());
    return send(request, response, status, problemDocument(problem, response), callback);
  }

  private static Connection connection(Request request) {
    return request.getConnectionMetaData().getConnection();
  }

  private static boolean send(
      Request request, Response response, int status, Document answer, Callback callback) {
    response.getHeaders().put("X-Content-Type-Options", "nosniff");
    response.getHeaders().put("Cache-Control", "no-store");
    response.getHeaders().put("Content-Security-Policy", ApiPlaygroundPage.POLICY);
    byte[] bytes = answer.text().getBytes(StandardCharsets.UTF_8);
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, answer.type());
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
    boolean isHead = request.getMethod().equals("HEAD");
    response.write(/* last= */ true, ByteBuffer.wrap(isHead ? new byte[0] : bytes), callback);
    return true;
  }

  private static Document problemDocument(HttpProblem problem, Response response) {
    if (problem.status() == Status.UNAUTHORIZED.code()) {
      response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Bearer");
    }
    // Both statuses report a passing overload, so the client may retry after one second.
    if (problem.status() == Status.TOO_MANY.code()
        || problem.status() == Status.UNAVAILABLE.code()) {
      response.getHeaders().put(HttpHeader.RETRY_AFTER, "1");
    }
    return new Document("application/problem+json", RequestJson.write(problem));
  }

  private Document answer(Request request, Response response) throws Exception {
    accessControl.checkSite(request);
    String path = Request.getPathInContext(request);

    Document document = documentsByPath.get(path);
    // The static documents hold no repository data, so they need no API key.
    if (document != null) {
      requireMethod(List.of("GET", "HEAD"), request, response);
      return document;
    }
    accessControl.checkKey(request);
    Operation<?, ?> operation = operationsByPath.get(path);
    if (operation == null) {
      throw new Thrown(
          Status.NOT_FOUND,
          "no-such-resource",
          "there is no such resource; see " + ROOT + "openapi.json");
    }
    requireMethod(List.of("POST"), request, response);
    String contentType = String.valueOf(request.getHeaders().get(HttpHeader.CONTENT_TYPE));
    // Parameters such as "; charset=utf-8" are ignored.
    if (!contentType.split(";", -1)[0].strip().equalsIgnoreCase(JSON)) {
      throw new Thrown(
          Status.UNSUPPORTED, "unsupported-media-type", "send the request as application/json");
    }
    String body = readBody(request);
    connectionCloser.working(connection(request));
    return executor.run(
        Request.getRemoteAddr(request),
        () -> new Document(JSON, RequestJson.write(operation.answer(body))));
  }

  private static void requireMethod(List<String> methods, Request request, Response response)
      throws Thrown {
    if (!methods.contains(request.getMethod())) {
      response.getHeaders().put(HttpHeader.ALLOW, String.join(", ", methods));
      throw new Thrown(Status.NOT_ALLOWED, "method-not-allowed", "use " + methods.get(0));
    }
  }

  private String readBody(Request request) throws Thrown {
    long deadlineNanos = System.nanoTime() + settings.bodyTime().toNanos();
    if (request.getLength() > settings.bytesMax()) {
      throw tooLarge();
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] chunk = new byte[CHUNK_BYTES];
    EndPoint client = connection(request).getEndPoint();
    long idleTimeout = client.getIdleTimeout();
    client.setIdleTimeout(settings.bodyTime().toMillis());
    try (InputStream in = Request.asInputStream(request)) {
      for (int byteCount = in.read(chunk); byteCount >= 0; byteCount = in.read(chunk)) {
        body.write(chunk, 0, byteCount);
        // A chunked request declares no length, so the size is checked while reading too.
        if (body.size() > settings.bytesMax()) {
          throw tooLarge();
        }
        long remainingMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        if (remainingMillis <= 0) {
          throw bodyTimedOut();
        }
        // Each read may wait only until the overall deadline, so that a trickle cannot extend it.
        client.setIdleTimeout(remainingMillis);
      }
    } catch (IOException interrupted) {
      throw bodyTimedOut();
    } finally {
      client.setIdleTimeout(idleTimeout);
    }
    // Removes a leading byte order mark, which some Windows tools send.
    return body.toString(StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
  }

  private Thrown tooLarge() {
    return new Thrown(
        Status.TOO_LARGE,
        "too-large",
        "the body has more than " + settings.bytesMax() + " bytes; send less");
  }

  private static Thrown bodyTimedOut() {
    return new Thrown(Status.TIMEOUT, "slow-body", "the body did not arrive in time");
  }
}
