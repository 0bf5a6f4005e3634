package godmode.dev;

import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends valid, invalid and slow requests to 'godmode serve' on this machine, then stops the server
 * while requests run: dev/run ServerLoad PORT PID MINUTES REQUESTS-PER-SECOND
 */
class ServerLoad {
  private static final String SKILL = "skills/arch-distributed";

  /** Each request has a path, a body and the expected status. */
  private static final List<String[]> REQUESTS =
      List.of(
          new String[] {
            SKILL, "{\"topic\":\"cap\",\"system\":{\"consistency\":\"strong\"}}", "200"
          },
          new String[] {SKILL, "{\"topic\":\"locks\",\"system\":{\"db\":\"redis\"}}", "200"},
          new String[] {SKILL, "{\"topic\":\"consensus\",\"system\":{\"nodes\":4}}", "200"},
          new String[] {"explain", "{\"name\":\"quorum\"}", "200"},
          new String[] {SKILL, "{\"topic\":\"cap\",\"system\":{\"nodes\":-1}}", "422"},
          new String[] {SKILL, "{\"topic\":", "400"},
          new String[] {"none", "{}", "404"},
          new String[] {"simulate", "{\"name\":\"lock\",\"runs\":2}", "200"});

  /** The first so many requests are small analyses, whose latency is measured. */
  private static final int SMALL_REQUEST_COUNT = 3;

  private static final Map<String, AtomicInteger> countsByOutcome = new TreeMap<>();
  private static final ConcurrentLinkedQueue<Long> latencyNanos = new ConcurrentLinkedQueue<>();

  /** Whether the server has been told to stop. */
  private static volatile boolean stopping;

  public static void main(String[] args) throws Exception {
    int port = Integer.parseInt(args[0]);
    long pid = Long.parseLong(args[1]);
    long endNanos = System.nanoTime() + Duration.ofMinutes(Integer.parseInt(args[2])).toNanos();
    long pauseMillis = 1_000 / Integer.parseInt(args[3]);
    for (String name : List.of("as expected", "busy", "unexpected", "lost", "refused at the end")) {
      countsByOutcome.put(name, new AtomicInteger());
    }
    HttpClient client = HttpClient.newHttpClient();
    Random random = new Random(1);
    long nextReportNanos = System.nanoTime();
    // The first tenth of the run is warm-up, and is not measured.
    long warmUpEndNanos = nextReportNanos + (endNanos - nextReportNanos) / 10;
    while (System.nanoTime() < endNanos) {
      int requestIndex = random.nextInt(REQUESTS.size());
      send(
          client,
          port,
          REQUESTS.get(requestIndex),
          requestIndex < SMALL_REQUEST_COUNT && System.nanoTime() > warmUpEndNanos);
      // One request in a hundred is joined by a client that hangs.
      if (random.nextInt(100) == 0) {
        hang(port);
      }
      Thread.sleep(pauseMillis);
      if (System.nanoTime() > nextReportNanos) {
        nextReportNanos += Duration.ofMinutes(1).toNanos();
        System.out.println(countsByOutcome + " resident " + memory(pid));
      }
    }
    // Simulations are slow, so these are still running when the server is told to stop.
    for (int i = 0; i < 16; i++) {
      send(client, port, REQUESTS.get(REQUESTS.size() - 1), /* isTimed= */ false);
    }
    Thread.sleep(200);
    stopping = true;
    ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
    server.destroy();
    server.onExit().get();
    Thread.sleep(1_000);
    List<Long> times = new ArrayList<>(latencyNanos);
    Collections.sort(times);
    System.out.println(countsByOutcome);
    for (double quantile : new double[] {0.5, 0.9, 0.99, 1}) {
      long nanos = times.get((int) Math.ceil(times.size() * quantile) - 1);
      System.out.printf("small analyses, %.0f %%: %.1f ms%n", quantile * 100, nanos / 1e6);
    }
  }

  /**
   * Sends a request without waiting, and counts its outcome.
   *
   * @param request the path, the body and the expected status
   * @param isTimed whether its latency is recorded
   */
  private static void send(HttpClient client, int port, String[] request, boolean isTimed) {
    long start = System.nanoTime();
    boolean isSentAfterStop = stopping;
    var unused =
        client
            .sendAsync(
                HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/api/v1/" + request[0]))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(request[1]))
                    .build(),
                BodyHandlers.ofString())
            .whenComplete(
                (response, failure) -> {
                  if (isTimed) {
                    latencyNanos.add(System.nanoTime() - start);
                  }
                  // A request may fail only if it was sent after the stop. With 429 or 503, the
                  // server sheds load.
                  String outcome =
                      failure != null
                          ? isSentAfterStop ? "refused at the end" : "lost"
                          : request[2].equals("" + response.statusCode())
                              ? "as expected"
                              : List.of(429, 503).contains(response.statusCode())
                                  ? "busy"
                                  : "unexpected";
                  countsByOutcome
                      .computeIfAbsent(outcome, name -> new AtomicInteger())
                      .incrementAndGet();
                });
  }

  /** A client that promises a body and sends none. */
  private static void hang(int port) {
    Thread thread =
        new Thread(
            () -> {
              try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                String head = "POST /api/v1/explain HTTP/1.1\r\nHost: localhost\r\n";
                String restOfRequest =
                    "Content-Type: application/json\r\nContent-Length: 9\r\n\r\n{";
                socket
                    .getOutputStream()
                    .write((head + restOfRequest).getBytes(StandardCharsets.UTF_8));
                socket.getInputStream().read();
              } catch (java.io.IOException closed) {
                return;
              }
            });
    thread.setDaemon(true);
    thread.start();
  }

  private static String memory(long pid) throws java.io.IOException {
    return java.nio.file.Files.readAllLines(java.nio.file.Path.of("/proc/" + pid + "/status"))
        .stream()
        .filter(line -> line.startsWith("VmRSS"))
        .findFirst()
        .orElse("")
        .replaceAll("\\s+", " ");
  }
}
