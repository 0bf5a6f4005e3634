package godmode.cli.serve;

import java.time.Duration;
import java.util.Optional;

/**
 * The address and the limits of the HTTP server.
 *
 * @param host the name or address to listen on
 * @param port the port; 0 takes a free one
 * @param key the API key that callers must send; without one, only the loopback interface is served
 * @param bytesMax the maximum size of a request body
 * @param bodyTime the time within which a request body must arrive
 * @param time the time within which a request must be answered
 * @param running the maximum number of requests that run at once
 * @param waiting the maximum number of queued requests
 * @param perClient the maximum number of running and queued requests from one address
 */
public record ServerSettings(
    String host,
    int port,
    Optional<ApiKey> key,
    int bytesMax,
    Duration bodyTime,
    Duration time,
    int running,
    int waiting,
    int perClient) {

  /** The default host. */
  public static final String HOST = "127.0.0.1";

  /** The default port. */
  public static final int PORT = 8181;

  /**
   * Returns the default limits: a body of 1 MiB within 10 seconds, and an answer within a minute.
   */
  public static ServerSettings of(String host, int port, Optional<ApiKey> key) {
    int cores = Runtime.getRuntime().availableProcessors();
    // The last five limits are the two times, and the running, waiting and per-client requests.
    return new ServerSettings(
        host,
        port,
        key,
        1 << 20,
        Duration.ofSeconds(10),
        Duration.ofSeconds(60),
        Math.max(2, cores),
        32,
        24);
  }
}
