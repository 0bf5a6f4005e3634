package godmode.cli.serve;

import godmode.engine.UserError;
import godmode.engine.operation.Operations;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.function.Consumer;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Serves the operations over HTTP until it is closed. */
public final class HttpServer implements AutoCloseable {

  /** A request blocks a thread, so every connection can have one; the rest are for Jetty itself. */
  private static final int THREADS_MAX = SlowConnectionCloser.CONNECTIONS_MAX + 16;

  private static final int THREADS_MIN = 4;

  private static final int HEADER_BYTES_MAX = 16 << 10;
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

  private final Server server;
  private final ServerConnector connector;
  private final RequestExecutor executor;
  private final String host;

  private HttpServer(
      Server server, ServerConnector connector, RequestExecutor executor, String host) {
    this.server = server;
    this.connector = connector;
    this.executor = executor;
    this.host = host;
  }

  /**
   * Starts a server.
   *
   * @param defects receives internal errors
   * @throws UserError if the address is not allowed without an API key, or cannot be bound
   */
  public static HttpServer start(
      Operations operations, ServerSettings settings, Consumer<Throwable> defects) {
    InetAddress address = resolveHost(settings.host());
    if (settings.key().isEmpty() && !address.isLoopbackAddress()) {
      throw new UserError(
          "without an API key only the loopback interface is served; set GODMODE_API_KEY, or use"
              + " --host 127.0.0.1");
    }
    QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, THREADS_MIN);
    threads.setName("godmode-http");
    Server server = new Server(threads);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(HEADER_BYTES_MAX);
    http.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    // The two numbers are the acceptor and selector threads.
    ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
    connector.setHost(address.getHostAddress());
    connector.setPort(settings.port());
    connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    server.addConnector(connector);
    connector.setAcceptQueueSize(SlowConnectionCloser.CONNECTIONS_MAX);
    server.addBean(new NetworkConnectionLimit(SlowConnectionCloser.CONNECTIONS_MAX, connector));
    SlowConnectionCloser connectionCloser = new SlowConnectionCloser(settings.bodyTime());
    connector.addEventListener(connectionCloser);
    server.setErrorHandler(HttpApi::protocolError);
    RequestExecutor executor = new RequestExecutor(settings);
    server.setHandler(
        new GracefulHandler(
            new HttpApi(operations, settings, executor, connectionCloser, defects)));
    // On shutdown, a running request may use its whole time limit and still send its response.
    server.setStopTimeout(settings.time().plusSeconds(5).toMillis());
    HttpServer started = new HttpServer(server, connector, executor, settings.host());
    started.listen(settings);
    started.sweepPeriodically(connectionCloser);
    return started;
  }

  private void sweepPeriodically(SlowConnectionCloser connectionCloser) {
    connectionCloser.sweep();
    if (server.isRunning()) {
      server
          .getScheduler()
          .schedule(() -> sweepPeriodically(connectionCloser), SlowConnectionCloser.SWEEP_INTERVAL);
    }
  }

  private static InetAddress resolveHost(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException unknown) {
      throw new UserError("--host " + host + " is not an address of this machine");
    }
  }

  private void listen(ServerSettings settings) {
    try {
      server.start();
    } catch (IOException refused) {
      close();
      throw new UserError(
          "cannot listen on "
              + settings.host()
              + ":"
              + settings.port()
              + " ("
              + refused.getMessage()
              + "); use another --port");
    } catch (Exception defect) {
      close();
      throw new IllegalStateException(defect);
    }
  }

  /** Where it listens. */
  public URI address() {
    // A URL needs brackets around an IPv6 address.
    String name = host.contains(":") ? "[" + host + "]" : host;
    return URI.create("http://" + name + ":" + connector.getLocalPort() + "/");
  }

  /** Stops accepting requests and waits for the running ones. */
  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException("a request did not end in time", e);
    } finally {
      executor.close();
    }
  }
}
