package godmode.cli;

import godmode.cli.serve.ApiKey;
import godmode.cli.serve.HttpServer;
import godmode.cli.serve.ServerSettings;
import godmode.engine.UserError;
import godmode.engine.operation.Operations;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Serves the operations over HTTP. */
@Command(
    name = "serve",
    description = {
      "Answer JSON requests over HTTP.",
      "",
      "The address that is printed has a page for trying it out, and /api/v1/openapi.json describes"
          + " the API. Callers send the API key of the environment variable GODMODE_API_KEY;"
          + " without one only this machine is served. The server reads one directory, opens no"
          + " connection and runs no program. Ctrl-C ends it after the running requests."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the fields
final class ServeCommand implements Callable<Integer> {
  private static final String KEY_VARIABLE = "GODMODE_API_KEY";

  /** Loads what the first request would otherwise wait for. */
  private static final String WARM_UP = "{\"topic\": \"cap\"}";

  private static final int PORT_MAX = 65_535;

  private final Godmode.RunContext context;

  @Spec private CommandSpec spec;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      defaultValue = ServerSettings.HOST,
      description = "Address to listen on (default: ${DEFAULT-VALUE}).")
  private String host;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "" + ServerSettings.PORT,
      description = "Port to listen on; 0 takes a free one (default: ${DEFAULT-VALUE}).")
  private int port;

  @Mixin private ServedDirectoryOptions root = new ServedDirectoryOptions();

  ServeCommand(Godmode.RunContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (port < 0 || port > PORT_MAX) {
      throw new UserError("--port " + port + " is out of range; use 0 to " + PORT_MAX);
    }
    PrintWriter err = spec.commandLine().getErr();
    Operations operations = Operations.in(root.workspace(), context.clock(), context.user());
    // The default operation is run once, and its response is discarded.
    operations.named(Operations.SKILL).orElseThrow().answer(WARM_UP);
    HttpServer server =
        HttpServer.start(
            operations,
            ServerSettings.of(host, port, key(System.getenv(KEY_VARIABLE))),
            defect -> {
              err.println("godmode: internal error; please report this:");
              defect.printStackTrace(err);
            });
    Runtime.getRuntime().addShutdownHook(new Thread(server::close, "godmode-stop"));
    err.println("godmode: listening on " + server.address() + "; Ctrl-C ends it");
    new CountDownLatch(1).await(); // a signal ends the process
    return ExitCode.OK.value();
  }

  /** The key, if there is one; a short one could be guessed. */
  static Optional<ApiKey> key(@Nullable String value) {
    if (value == null) {
      return Optional.empty();
    }
    if (value.length() < ApiKey.LENGTH_MIN) {
      throw new UserError(
          KEY_VARIABLE
              + " has fewer than "
              + ApiKey.LENGTH_MIN
              + " characters; use a long random one, or unset it");
    }
    return Optional.of(new ApiKey(value));
  }
}
