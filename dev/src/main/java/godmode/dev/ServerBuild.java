package godmode.dev;

import godmode.reproduce.driver.MongoClient;
import godmode.reproduce.sandbox.Deadline;
import godmode.reproduce.sandbox.Inconclusive;
import godmode.reproduce.sandbox.Sandbox;
import godmode.reproduce.sandbox.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One build of a server with its settings. Like the official image, it initializes a data directory
 * that has no database yet.
 */
abstract class ServerBuild {

  /** The name of the table, key or other item that is written, and looked for after a restart. */
  private static final String MARKER = "kept_item";

  /** Provides the private folder and the ports, and runs the processes. */
  final Sandbox sandbox;

  /** The folder in which the build is installed. */
  final Path home;

  final int port;

  /** Environment variables such as {@code PGDATA=...}, and command-line options. */
  private final List<String> settings;

  private final List<Server> running = new ArrayList<>();

  private ServerBuild(Sandbox sandbox, Path home, List<String> settings) throws IOException {
    this.sandbox = sandbox;
    this.home = home;
    this.settings = settings;
    this.port = sandbox.port();
  }

  /**
   * The build in a folder that is named after its package and version.
   *
   * @param settings variables and options, in which {@code {volume}} stands for the volume
   */
  static ServerBuild of(Sandbox sandbox, Path home, List<String> settings) throws IOException {
    return switch (String.valueOf(home.getFileName()).split("-", -1)[0]) {
      case "postgresql" -> new Postgres(sandbox, home, settings);
      case "mysql" -> new Mysql(sandbox, home, settings);
      case "mongodb" -> new Mongo(sandbox, home, settings);
      case "redis", "valkey" -> new Redis(sandbox, home, settings);
      case "rabbitmq" -> new Rabbit(sandbox, home, settings);
      default -> throw new IllegalArgumentException("no server is known for " + home);
    };
  }

  static boolean isVariable(String setting) {
    return setting.matches("[A-Z_]+=.*");
  }

  /** Prepares the volume, and returns the command of the server. */
  abstract List<String> command(Path volume, List<String> options, List<String> variables)
      throws IOException;

  /** Stores an item named {@link #MARKER} in the running server. */
  abstract void write() throws IOException;

  /** Lists the tables, keys or users of the running server. */
  abstract String contents() throws IOException;

  /** Whether the server comes up and answers. */
  final boolean start(Path volume) throws IOException {
    List<String> resolvedSettings =
        settings.stream().map(it -> it.replace("{volume}", volume.toString())).toList();
    List<String> options = resolvedSettings.stream().filter(it -> !isVariable(it)).toList();
    List<String> variables = resolvedSettings.stream().filter(ServerBuild::isVariable).toList();
    try {
      Server server =
          sandbox.start("the server", concat(command(volume, options, variables), options));
      running.add(server);
      sandbox.awaitListening(server, port);
      Deadline.await("the server answers or exits", () -> !server.isAlive() || answers());
      return server.isAlive();
    } catch (Inconclusive failure) {
      // Only a server that refuses its data is an answer; other failures are errors of the test.
      if (!String.valueOf(failure.getMessage()).matches("(the server exited|initdb failed).*")) {
        throw failure;
      }
      System.out.println("  " + failure.getMessage());
      return false;
    }
  }

  private boolean answers() {
    try {
      String unused = contents();
      return true;
    } catch (IOException | Inconclusive notYet) {
      return false;
    }
  }

  final boolean hasData() throws IOException {
    return contents().contains(MARKER);
  }

  final void stop() {
    Server.stop(running);
    running.clear();
  }

  /** A program of this build with its arguments, which are split at spaces. */
  final List<String> line(String name, Object... arguments) {
    Stream<String> words =
        Stream.of(arguments).flatMap(it -> Stream.of(it.toString().split(" ", -1)));
    return Stream.concat(Stream.of(home.resolve("bin/" + name).toString()), words).toList();
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static final class Postgres extends ServerBuild {
    Postgres(Sandbox sandbox, Path home, List<String> settings) throws IOException {
      super(sandbox, home, settings);
    }

    @Override
    List<String> command(Path volume, List<String> options, List<String> variables)
        throws IOException {
      // The only variable of a PostgreSQL build is PGDATA.
      Path data = Path.of(variables.get(0).substring("PGDATA=".length()));
      if (!Files.exists(data.resolve("PG_VERSION"))) {
        sandbox.run("initdb", line("initdb", "--no-sync -U postgres -D", data));
      }
      return line("postgres", "-D", data, "-h", Sandbox.HOST, "-p", port, "-k", sandbox.path(""));
    }

    private String query(String sql) throws IOException {
      List<String> client = line("psql", "-h", Sandbox.HOST, "-p", port, "-U postgres -c");
      return sandbox.run("psql", concat(client, List.of(sql)));
    }

    @Override
    void write() throws IOException {
      query("create table " + MARKER + " as select 1 as id");
    }

    @Override
    String contents() throws IOException {
      return query("select tablename from pg_tables");
    }
  }

  private static final class Mysql extends ServerBuild {
    Mysql(Sandbox sandbox, Path home, List<String> settings) throws IOException {
      super(sandbox, home, settings);
    }

    @Override
    List<String> command(Path volume, List<String> options, List<String> variables)
        throws IOException {
      List<String> server = line("mysqld", "--no-defaults --datadir=" + volume);
      // MySQL keeps its system schema in this folder, so an initialized volume has it.
      if (!Files.exists(volume.resolve("mysql"))) {
        sandbox.run("mysqld", concat(concat(server, options), List.of("--initialize-insecure")));
      }
      return concat(
          server,
          List.of("--bind-address=" + Sandbox.HOST, "--port=" + port, "--mysqlx=OFF", socket()));
    }

    private String socket() {
      return "--socket=" + sandbox.path("mysql.sock");
    }

    private String query(String sql) throws IOException {
      return sandbox.run(
          "mysql", concat(line("mysql", "--no-defaults", socket(), "-uroot -e"), List.of(sql)));
    }

    @Override
    void write() throws IOException {
      query("create database " + MARKER + "; create table " + MARKER + ".t as select 1 as id");
    }

    @Override
    String contents() throws IOException {
      return query("show databases");
    }
  }

  private static final class Mongo extends ServerBuild {
    Mongo(Sandbox sandbox, Path home, List<String> settings) throws IOException {
      super(sandbox, home, settings);
    }

    @Override
    List<String> command(Path volume, List<String> options, List<String> variables) {
      return line(
          "mongod",
          "--dbpath",
          volume,
          "--bind_ip",
          Sandbox.HOST,
          "--port",
          port,
          "--nounixsocket");
    }

    private String call(String command, Map<String, ?> arguments) throws IOException {
      try (MongoClient client = new MongoClient(port)) {
        return client.call(Deadline.GENEROUS, command, "items", arguments).toString();
      }
    }

    @Override
    void write() throws IOException {
      call("insert", Map.of("$db", "shop", "documents", List.of(Map.of("_id", MARKER))));
    }

    @Override
    String contents() throws IOException {
      return call("find", Map.of("$db", "shop"));
    }
  }

  private static final class Redis extends ServerBuild {
    Redis(Sandbox sandbox, Path home, List<String> settings) throws IOException {
      super(sandbox, home, settings);
    }

    @Override
    List<String> command(Path volume, List<String> options, List<String> variables) {
      return line("redis-server", "--dir", volume, "--bind", Sandbox.HOST, "--port", port);
    }

    private String call(String command) throws IOException {
      return sandbox.run(
          "redis-cli", line("redis-cli", "-e -h", Sandbox.HOST, "-p", port, command));
    }

    @Override
    void write() throws IOException {
      call("set " + MARKER + " 1");
    }

    @Override
    String contents() throws IOException {
      return call("keys *");
    }
  }

  private static final class Rabbit extends ServerBuild {
    private static final String ERLANG_OPTIONS =
        "+S 1 +sbwt none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}";

    /** The port of epmd, Erlang's port mapper, through which rabbitmqctl finds the server. */
    private final int mapperPort;

    /** The {@code env} command with the variables that the server and rabbitmqctl must share. */
    private List<String> environment = List.of();

    Rabbit(Sandbox sandbox, Path home, List<String> settings) throws IOException {
      super(sandbox, home, settings);
      mapperPort = sandbox.port();
      Server mapper =
          sandbox.start("epmd", line("epmd", "-address", Sandbox.HOST, "-port", mapperPort));
      sandbox.awaitListening(mapper, mapperPort);
    }

    @Override
    List<String> command(Path volume, List<String> options, List<String> variables)
        throws IOException {
      Path configuration =
          sandbox.write(
              "rabbitmq.conf", List.of("listeners.tcp.only = " + Sandbox.HOST + ":" + port));
      environment =
          concat(
              List.of(
                  "/usr/bin/env",
                  "PATH=" + home.resolve("bin") + ":/usr/bin:/bin",
                  "HOME=" + sandbox.path(""),
                  "ERL_EPMD_ADDRESS=" + Sandbox.HOST,
                  "ERL_EPMD_PORT=" + mapperPort,
                  "ERL_FLAGS=" + ERLANG_OPTIONS,
                  "RABBITMQ_DIST_PORT=" + sandbox.port(),
                  "RABBITMQ_CONFIG_FILE=" + configuration,
                  "RABBITMQ_ENABLED_PLUGINS_FILE=" + sandbox.path("plugins"),
                  "RABBITMQ_LOG_BASE=" + sandbox.directory("log"),
                  "RABBITMQ_MNESIA_BASE=" + volume),
              variables);
      return script("rabbitmq-server");
    }

    private List<String> script(String name) {
      return concat(environment, List.of(home.resolve("lib/rabbitmq/sbin/" + name).toString()));
    }

    @Override
    void write() throws IOException {
      sandbox.run("rabbitmqctl", concat(script("rabbitmqctl"), List.of("add_vhost", MARKER)));
    }

    @Override
    String contents() throws IOException {
      return sandbox.run("rabbitmqctl", concat(script("rabbitmqctl"), List.of("list_vhosts")));
    }
  }
}
