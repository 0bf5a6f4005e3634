package godmode.dev;

import godmode.reproduce.sandbox.Deadline;
import godmode.reproduce.sandbox.Sandbox;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/**
 * Passes connections on to a local port, and delays all bytes and the end of each connection. On
 * loopback alone, a request and a close would cross each other only within microseconds.
 */
final class DelayingRelay implements AutoCloseable {
  static final Duration DELAY = Duration.ofMillis(100);

  private final ServerSocket listener = new ServerSocket();

  DelayingRelay(int targetPort) throws IOException {
    listener.bind(Sandbox.address(0));
    inBackground(
        () -> {
          while (!listener.isClosed()) {
            Socket client = listener.accept();
            inBackground(() -> connect(client, targetPort));
          }
        });
  }

  int port() {
    return listener.getLocalPort();
  }

  private static void connect(Socket client, int targetPort) throws IOException {
    try (client;
        Socket server = new Socket()) {
      server.connect(Sandbox.address(targetPort));
      inBackground(
          () -> {
            copy(client, server);
            server.shutdownOutput();
          });
      copy(server, client);
    }
  }

  private static void copy(Socket from, Socket to) throws IOException {
    byte[] buffer = new byte[1 << 16];
    // The read returns -1 at the end of the stream, which is delayed like any data.
    for (int length = 0; length >= 0; ) {
      length = from.getInputStream().read(buffer);
      Deadline.pause(DELAY);
      to.getOutputStream().write(buffer, 0, Math.max(0, length));
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void inBackground(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException closed) {
                // The other end learns of it when its socket closes, as on a network.
              }
            });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
