package godmode.dev;

import godmode.reproduce.sandbox.Sandbox;
import godmode.reproduce.sandbox.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One process, the API or the worker, of a {@link ClientForm}: a small application that sends and
 * receives messages in one way. Like a container with {@code restart: always}, it runs until
 * killed.
 */
final class ClientService {
  private final Sandbox sandbox;
  private final String name;

  /** The command line, with its working directory and environment variables. */
  private final List<String> command;

  /** The last started process; null before the start and after a deliberate kill. */
  private @Nullable Server process;

  private ClientService(Sandbox sandbox, String name, List<String> command) {
    this.sandbox = sandbox;
    this.name = name;
    this.command = command;
  }

  /** Copies the sources into the sandbox, and compiles Go against Debian's packages. */
  static ClientService build(
      Sandbox sandbox, ClientForm form, String service, List<String> environmentVariables)
      throws IOException {
    String name = form.name() + "-" + service;
    Path folder = sandbox.directory(name);
    try (Stream<Path> files = Files.list(form.sources(service))) {
      for (Path file : files.toList()) {
        sandbox.copy(file, folder);
      }
    }
    List<String> command = new ArrayList<>(List.of("/usr/bin/env", "-C", folder.toString()));
    command.addAll(List.of("PATH=/usr/bin:/bin", "HOME=" + folder));
    if (Files.exists(folder.resolve("go.mod"))) {
      Stream<String> compile =
          Stream.of(
              "GO111MODULE=off",
              "GOPATH=/usr/share/gocode",
              "GOCACHE=" + sandbox.directory("go-cache"),
              "go",
              "build",
              "-o",
              service);
      sandbox.run("go build", Stream.concat(command.stream(), compile).toList());
    }
    command.addAll(environmentVariables);
    command.addAll(form.command(service));
    return new ClientService(sandbox, name, command);
  }

  /** Another replica, which is not running yet. */
  ClientService replica() {
    return new ClientService(sandbox, name, command);
  }

  void start() throws IOException {
    process = sandbox.start(name, command);
  }

  void kill() {
    if (process != null) {
      process.kill();
      process = null;
    }
  }

  void restart() throws IOException {
    kill();
    start();
  }

  void restartIfEnded() throws IOException {
    if (process != null && !process.isAlive()) {
      start();
    }
  }

  /** Describes a failure with the end of the log. */
  String failure(String event) {
    return process == null
        ? name + " " + event
        : String.valueOf(process.failure(event).getMessage());
  }
}
