package godmode.dev;

import godmode.reproduce.sandbox.Deadline;
import godmode.reproduce.sandbox.Server;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The requests that bring out a conflict of limits. */
enum LimitLoad {

  /** A single request. */
  ONE,

  /**
   * Requests after pauses that grow by less than a round trip, so that one of them arrives just as
   * a server closes an idle connection.
   */
  PAUSES,
  /** More requests at once than all workers have threads. */
  BURST,
  /** One request, during which the service is stopped as Compose does it. */
  STOP;

  /** The answer if the connection ends without a response. */
  static final String CUT_OFF = "closed";

  private static final Duration LONGEST_PAUSE = Duration.ofMillis(2400);
  private static final int BURST_SIZE = 24;
  private static final HttpClient CLIENT =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /**
   * Sends the requests, and returns the status of each response.
   *
   * @param entry the service that receives the requests
   * @param path the URL path of the requests
   */
  List<String> send(LimitSystem system, LimitSystem.Published entry, String path) {
    Supplier<CompletableFuture<String>> request = () -> post(entry.address().resolve(path));
    return switch (this) {
      case ONE -> List.of(request.get().join());
      case PAUSES ->
          Stream.iterate(
                  Duration.ZERO,
                  pause -> pause.compareTo(LONGEST_PAUSE) <= 0,
                  pause -> pause.plus(DelayingRelay.DELAY))
              .map(
                  pause -> {
                    Deadline.pause(pause);
                    return request.get().join();
                  })
              .toList();
      case BURST ->
          // The first toList sends all requests before any response is awaited.
          Stream.generate(request).limit(BURST_SIZE).toList().stream()
              .map(CompletableFuture::join)
              .toList();
      case STOP -> {
        CompletableFuture<String> answer = request.get();
        // The calls are the requests that have reached the application.
        Deadline.await("the request runs", () -> system.calls() > 0);
        CompletableFuture<Void> stop =
            CompletableFuture.runAsync(
                () -> Server.stop(List.of(entry.server())), work -> new Thread(work).start());
        // Like Compose, this waits for the grace period at most, and then kills the service.
        boolean unused = new Deadline(entry.grace()).isMet(stop::isDone);
        entry.server().kill();
        yield List.of(answer.join());
      }
    };
  }

  /** A proxy would hide the failure of a GET by sending it again. */
  private static CompletableFuture<String> post(URI address) {
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .POST(HttpRequest.BodyPublishers.noBody())
            .timeout(Deadline.GENEROUS)
            .build();
    return CLIENT
        .sendAsync(request, HttpResponse.BodyHandlers.discarding())
        .handle(
            (response, failure) ->
                failure == null ? String.valueOf(response.statusCode()) : CUT_OFF);
  }
}
