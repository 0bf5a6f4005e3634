package godmode.detectors.server.role;

import godmode.detectors.server.settings.CommandParser;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Determines the role of a multi-purpose image from its command. A container that only runs client
 * programs or sleeps is a toolbox.
 */
public final class RoleFromCommand {
  /** Catalog id of what runs to an end, or waits for a person to use it. */
  public static final String TOOL = "command-line-client";

  /**
   * One role of an image.
   *
   * @param image catalog id of what the image is taken for
   * @param command the program and, after a blank, the words that choose the role; or {@code tag=}
   *     and the tag of the image
   * @param runs catalog id of what the role is
   */
  private record Role(String image, Pattern command, String runs) {
    static Role of(String image, String command, String runs) {
      return new Role(image, Pattern.compile("(^|[\\s/\"'(;&])(" + command + ")\\b"), runs);
    }
  }

  /** After the name of a program, and not of a file or host that begins with it. */
  private static final String ENDS = "(?=$|[\\s\"')&;])";

  private static final List<Role> ROLES =
      List.of(
          Role.of("pulsar", "pulsar(-daemon start)? broker", "pulsar-broker"),
          Role.of("pulsar", "pulsar(-daemon start)? bookie", "bookkeeper"),
          Role.of("pulsar", "(bookkeeper|bookie) bookie", "bookkeeper"),
          Role.of("pulsar", "pulsar(-daemon start)? (global-)?zookeeper", "zookeeper"),
          Role.of("pulsar", "pulsar(-daemon start)? configuration-store", "zookeeper"),
          Role.of("pulsar", "pulsar(-daemon start)? (proxy|websocket)", "pulsar-proxy"),
          Role.of("pulsar", "bookkeeper (autorecovery|shell)", TOOL),
          Role.of("bookkeeper", "bookkeeper (autorecovery|shell)", TOOL),
          Role.of("kafka", "zookeeper-server-start(\\.sh)?", "zookeeper"),
          Role.of(
              "kafka", "connect-(distributed|standalone|mirror-maker)(\\.sh)?", "kafka-connect"),
          Role.of("kafka", "kafka-mirror-maker(\\.sh)?", "kafka-connect"),
          Role.of("kafka", "schema-registry-start", "schema-registry"),
          Role.of("s3", "(^|weed(\\s+[-\\\\]\\S*)*\\s+)master(?=\\s|$)", "seaweedfs-master"),
          // What keeps data first: a command may start it together with what does not.
          Role.of("mongodb", "mongod" + ENDS, "mongodb"),
          Role.of("mongodb", "mongos" + ENDS, "mongos"),
          Role.of("vitess", "vttablet" + ENDS, "vitess"),
          Role.of("vitess", "vtgate" + ENDS, "vitess-gateway"),
          Role.of("vitess", "(vtctld|vtorc|vtadmin)" + ENDS, "vitess-control"),
          Role.of("clickhouse", "clickhouse[- ]keeper", "clickhouse-keeper"),
          Role.of("influxdb", "influxd-meta|tag=(\\S+-)?meta", "influxdb-meta"),
          Role.of("influxdb", "tag=(\\S+-)?data", "influxdb-data"),
          Role.of("mysql", "mysqlrouter", "mysql-router"),
          Role.of("postgresql", "pgbouncer", "pgbouncer"),
          Role.of("etcd", "etcd (grpc-proxy|gateway)", TOOL),
          Role.of("cockroachdb", "cockroach (init|sql|node|workload)", TOOL));

  /** Programs that ask servers, and what scripts around them consist of. */
  private static final Pattern CLIENT =
      Pattern.compile(
          "sleep|tail|cat|watch|true|crond?|date|echo|printf|set|cd|mkdir|chown|chmod|cp|mv|ln|rm"
              + "|find|grep|sed|awk|test|\\[+|fi|done|export|source|trap|wait|until|curl|wget|nc|gzip"
              + "|tar|aws|rclone|restic|kubectl|psql|pg_(dump|dumpall|restore|isready|basebackup)"
              + "|createdb|mysql|mysql(admin|dump|import|sh)|mariadb(-dump|-admin)?"
              + "|mongo(sh|dump|restore|export|import)?|mc|cqlsh|nodetool|influx|nats"
              + "|.*(-cli|-admin|-client|-perf|ctl|Cli)"
              + "|kafka-(topics|configs|acls|consumer-groups|console-\\w+|storage)|rabbitmqadmin");

  /** A script that ends with a wait for people, and starts nothing beside itself. */
  private static final Pattern IDLE =
      Pattern.compile("^[^&]*(&&[^&]*)*\\bsleep (infinity|inf|\\d{6,})[\\s;\"']*$");

  /** What is left of a shell that is given a script. */
  private static final Pattern SHELL = Pattern.compile("(ba|da|a|z)?sh|-\\w*c");

  private RoleFromCommand() {}

  /**
   * The catalog id of what runs.
   *
   * @param image catalog id of what the image is taken for
   * @param reference the image with its tag
   * @param words entry point and arguments; none where the image decides
   */
  public static String of(String image, String reference, List<String> words) {
    String command = String.join(" ", words);
    String tag = " tag=" + reference.replaceFirst("@.*", "").replaceFirst("^.*?(:(?!.*/)|$)", "");
    for (Role role : ROLES) {
      if (role.image().equals(image) && role.command().matcher(command + tag).find()) {
        return role.runs();
      }
    }
    List<List<String>> started =
        CommandParser.started(words).stream()
            .filter(program -> !SHELL.matcher(program.get(0)).matches())
            .toList();
    boolean isTool =
        !started.isEmpty()
            && (started.stream().allMatch(RoleFromCommand::isClient)
                || IDLE.matcher(command).find());
    return isTool ? TOOL : image;
  }

  private static boolean isClient(List<String> program) {
    String name = program.get(0).replaceFirst("\\.sh$", "");
    return CLIENT.matcher(name).matches() || name.startsWith("#");
  }
}
