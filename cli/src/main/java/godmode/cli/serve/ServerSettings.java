package godmode.cli.serve;

import java.time.Duration;
import java.util.Optional;

/**
 * The address and the limits of the HTTP server.
 *
 * @param host name or address to listen on
 * @param port 0 takes a free one
 * @param key what callers must send; without one only the loopback interface is served
 * @param bytesMax the most that the body of a request may have
 * @param bodyTime in which the body must have arrived
 * @param time in which a request must be answered
 * @param running how many requests are worked on at a time
 * @param waiting how many more may wait
 * @param perClient how many of both one address may have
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
  /** Where it listens if nothing is said. */
  public static final String HOST = "127.0.0.1";

  /** The port if nothing is said. */
  public static final int PORT = 8181;

  /** The usual limits. */
  public static ServerSettings of(String host, int port, Optional<ApiKey> key) {
    int cores = Runtime.getRuntime().availableProcessors();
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
