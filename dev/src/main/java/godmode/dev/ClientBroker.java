package godmode.dev;

import godmode.reproduce.sandbox.Deadline;
import godmode.reproduce.sandbox.Sandbox;
import godmode.reproduce.sandbox.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One real broker, in which each {@link ClientForm} (a sample application that uses one client
 * library) has a virtual host, a topic or a database of its own.
 */
final class ClientBroker {

  /** The largest message that Kafka and RabbitMQ are configured to accept. */
  static final int MESSAGE_BYTES_MAX = 30_000;

  /** Limits Erlang to one scheduler without busy waiting, and to the loopback interface. */
  private static final String ERLANG_OPTIONS =
      "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false"
          + " -kernel inet_dist_use_interface {127,0,0,1}";

  private final Sandbox sandbox;

  /** The broker: {@code rabbitmq}, {@code kafka} or {@code redis}. */
  private final String product;

  private final int port;
  private final List<String> formNames;
  private final List<String> command;
  private Server server;

  /**
   * Starts the broker that these forms have in common.
   *
   * @param kafkaJars the folder with the jars of the Kafka server
   */
  ClientBroker(Sandbox sandbox, List<ClientForm> forms, Path kafkaJars) throws IOException {
    List<String> productAndOptions = forms.get(0).broker();
    this.sandbox = sandbox;
    this.product = productAndOptions.get(0);
    this.port = sandbox.port();
    this.formNames = forms.stream().map(ClientForm::name).toList();
    Path data = sandbox.directory("broker");
    this.command =
        switch (product) {
          case "rabbitmq" -> prepareRabbit(sandbox, port, data, this.formNames);
          case "kafka" -> prepareKafka(sandbox, port, data, kafkaJars);
          default -> redis(port, data, productAndOptions.subList(1, productAndOptions.size()));
        };
    this.server = sandbox.start(product, command);
    sandbox.awaitListening(server, port);
  }

  /** The variables with which a form finds its part of the broker. */
  List<String> variables(ClientForm form) {
    String address = Sandbox.HOST + ":" + port;
    return switch (product) {
      case "rabbitmq" ->
          List.of(
              "AMQP_URL=amqp://shop:%s@%s/%s".formatted(sandbox.password(), address, form.name()));
      case "kafka" ->
          List.of(
              "KAFKA_BROKERS=" + address,
              "ORDERS_TOPIC=" + form.name(),
              "CONSUMER_GROUP=" + form.name());
      // Each form gets the Redis database with its index.
      default -> List.of("REDIS_URL=redis://" + address + "/" + formNames.indexOf(form.name()));
    };
  }

  /** Freezes the broker: connections stay open, and nothing is read from them. */
  void pause() throws IOException {
    signal("-STOP");
  }

  void resume() throws IOException {
    signal("-CONT");
  }

  void killAndRestart() throws IOException {
    server.kill();
    Deadline.pause(Duration.ofSeconds(1));
    server = sandbox.start(product, command);
    sandbox.awaitListening(server, port);
  }

  private void signal(String signal) throws IOException {
    Stream<String> processIds =
        server.tree().stream().map(process -> String.valueOf(process.pid()));
    sandbox.run("kill", Stream.concat(Stream.of("/bin/kill", signal), processIds).toList());
  }

  private static List<String> redis(int port, Path data, List<String> options) {
    List<String> command = new ArrayList<>(List.of("/usr/bin/redis-server"));
    command.addAll(options);
    command.addAll(List.of("--bind", Sandbox.HOST, "--port", "" + port, "--dir", data.toString()));
    return command;
  }

  private static List<String> prepareRabbit(
      Sandbox sandbox, int port, Path data, List<String> virtualHosts) throws IOException {
    // epmd is Erlang's port mapper, which RabbitMQ needs to start.
    int mapperPort = sandbox.port();
    List<String> mapper =
        List.of("/usr/bin/epmd", "-address", Sandbox.HOST, "-port", "" + mapperPort);
    sandbox.awaitListening(sandbox.start("epmd", mapper), mapperPort);
    String permission =
        "{\"user\": \"shop\", \"vhost\": \"%s\", \"configure\": \".*\", \"write\": \".*\", \"read\": \".*\"}";
    Path definitions =
        sandbox.write(
            "definitions.json",
            List.of(
                "{\"users\": [{\"name\": \"shop\", \"password\": \"%s\", \"tags\": \"\"}],"
                    .formatted(sandbox.password()),
                "\"vhosts\": "
                    + virtualHosts.stream().map("{\"name\": \"%s\"}"::formatted).toList()
                    + ",",
                "\"permissions\": "
                    + virtualHosts.stream().map(permission::formatted).toList()
                    + "}"));
    Path configuration =
        sandbox.write(
            "rabbitmq.conf",
            List.of(
                "listeners.tcp.only = " + Sandbox.HOST + ":" + port,
                "max_message_size = " + MESSAGE_BYTES_MAX,
                "load_definitions = " + definitions));
    return List.of(
        "/usr/bin/env",
        "PATH=/usr/bin:/bin",
        "HOME=" + sandbox.path(""),
        "ERL_EPMD_ADDRESS=" + Sandbox.HOST,
        "ERL_EPMD_PORT=" + mapperPort,
        "ERL_FLAGS=" + ERLANG_OPTIONS,
        "RABBITMQ_NODENAME=rabbit@localhost",
        "RABBITMQ_DIST_PORT=" + sandbox.port(),
        "RABBITMQ_CONFIG_FILE=" + configuration,
        "RABBITMQ_ENABLED_PLUGINS_FILE=" + sandbox.path("plugins"),
        "RABBITMQ_LOG_BASE=" + sandbox.directory("log"),
        "RABBITMQ_MNESIA_BASE=" + data,
        "/usr/lib/rabbitmq/bin/rabbitmq-server");
  }

  private static List<String> prepareKafka(Sandbox sandbox, int port, Path data, Path jars)
      throws IOException {
    String controller = Sandbox.HOST + ":" + sandbox.port();
    String propertiesFile =
        sandbox
            .write(
                "kafka.properties",
                List.of(
                    "node.id=1",
                    "process.roles=broker,controller",
                    "listeners=PLAINTEXT://%s:%d,CONTROLLER://%s"
                        .formatted(Sandbox.HOST, port, controller),
                    "controller.listener.names=CONTROLLER",
                    "controller.quorum.voters=1@" + controller,
                    "log.dirs=" + data,
                    "message.max.bytes=" + MESSAGE_BYTES_MAX,
                    "offsets.topic.replication.factor=1",
                    "offsets.topic.num.partitions=1",
                    "group.initial.rebalance.delay.ms=0",
                    "log.cleaner.dedupe.buffer.size=2097152"))
            .toString();
    List<String> javaCommand =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx400m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Djava.net.preferIPv4Stack=true",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp",
            jars + "/*");
    // Any fixed cluster id will do.
    Stream<String> formatArguments =
        Stream.of(
            "kafka.tools.StorageTool",
            "format",
            "-t",
            "Z29kbW9kZS1yZXByb2R1Yw",
            "-c",
            propertiesFile);
    sandbox.run("kafka-storage", Stream.concat(javaCommand.stream(), formatArguments).toList());
    return Stream.concat(javaCommand.stream(), Stream.of("kafka.Kafka", propertiesFile)).toList();
  }
}
