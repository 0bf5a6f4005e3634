package godmode.dev;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws a Compose file with one store, whose healthy cluster accepts writes. */
final class DrawnStore {
  private final Random random;
  private final StringBuilder services = new StringBuilder("services:\n");
  private final List<String> volumes = new ArrayList<>();
  private final boolean hasVolumes;

  private DrawnStore(Random random) {
    this.random = random;
    // Three of four stores have volumes.
    this.hasVolumes = random.nextInt(4) > 0;
  }

  static String compose(String product, Random random) {
    DrawnStore store = new DrawnStore(random);
    switch (product) {
      case "redis" -> store.redis();
      case "etcd" -> store.etcd();
      case "postgresql" -> store.postgresql();
      case "kafka" -> store.kafka();
      case "mongodb" -> store.mongodb();
      default -> throw new IllegalArgumentException("there is no driver for " + product);
    }
    return store.services + (store.hasVolumes ? "volumes:\n" + String.join("", store.volumes) : "");
  }

  private void redis() {
    int members = 1 + random.nextInt(3);
    String options =
        "redis-server --min-replicas-to-write "
            // Each number is below the count of members, because the primary is not its own
            // replica.
            + random.nextInt(members)
            + oneOf(
                "", " --appendonly yes", " --appendonly yes --appendfsync always", " --save \"\"");
    for (int i = 1; i <= members; i++) {
      // The first member is the primary.
      String command = options + (i > 1 ? " --replicaof redis-1 6379" : "");
      service("redis-" + i, "redis:7.0", command, "/data", List.of());
    }
    // A single server has no replica to fail over to. A repeated value is drawn more often.
    int sentinels = members == 1 ? 0 : oneOf(0, 0, 1, 2, 3, 3);
    int quorum = 1 + random.nextInt(Math.max(1, sentinels));
    for (int i = 1; i <= sentinels; i++) {
      List<String> variables =
          List.of("REDIS_MASTER_HOST=redis-1", "REDIS_SENTINEL_QUORUM=" + quorum);
      service(
          "sentinel-" + i,
          "bitnami/redis-sentinel:7.0",
          /* command= */ "",
          /* dataPath= */ "",
          variables);
    }
  }

  private void etcd() {
    int members = 1 + random.nextInt(5);
    List<String> variables =
        List.of(
            "ETCD_DATA_DIR=/etcd-data",
            "ETCD_AUTO_COMPACTION_RETENTION=" + oneOf("0", "1h"),
            "ETCD_INITIAL_CLUSTER="
                + join(members, i -> "etcd-" + i + "=http://etcd-" + i + ":2380"));
    for (int i = 1; i <= members; i++) {
      service(
          "etcd-" + i, "quay.io/coreos/etcd:v3.4.23", /* command= */ "", "/etcd-data", variables);
    }
  }

  private void postgresql() {
    int members = 1 + random.nextInt(3);
    int synchronousStandbys = random.nextInt(members);
    String options =
        "postgres -c synchronous_commit="
            + oneOf("on", "on", "off", "local", "remote_apply")
            + (synchronousStandbys == 0
                ? ""
                : " -c \"synchronous_standby_names=ANY " + synchronousStandbys + " (*)\"");
    for (int i = 1; i <= members; i++) {
      // The first member is the primary.
      String command = options + (i > 1 ? " -c primary_conninfo=host=db-1" : "");
      service("db-" + i, "postgres:15", command, "/var/lib/postgresql/data", List.of());
    }
  }

  private void kafka() {
    int members = 1 + random.nextInt(3);
    int replicationFactor = 1 + random.nextInt(members);
    List<String> variables =
        List.of(
            "KAFKA_PROCESS_ROLES=broker,controller",
            "KAFKA_LOG_DIRS=/var/lib/kafka/data",
            "KAFKA_CONTROLLER_QUORUM_VOTERS=" + join(members, i -> i + "@kafka-" + i + ":9093"),
            "KAFKA_DEFAULT_REPLICATION_FACTOR=" + replicationFactor,
            "KAFKA_MIN_INSYNC_REPLICAS=" + (1 + random.nextInt(replicationFactor)));
    for (int i = 1; i <= members; i++) {
      service(
          "kafka-" + i, "apache/kafka:3.9.0", /* command= */ "", "/var/lib/kafka/data", variables);
    }
  }

  private void mongodb() {
    int dataMembers = 1 + random.nextInt(4);
    // A single server is standalone, without a replica set or an arbiter.
    int arbiters = dataMembers == 1 ? 0 : random.nextInt(2);
    for (int i = 1; i <= dataMembers + arbiters; i++) {
      String mode = i == 1 ? "primary" : i > dataMembers ? "arbiter" : "secondary";
      List<String> variables =
          dataMembers == 1
              ? List.of()
              : List.of("MONGODB_REPLICA_SET_MODE=" + mode, "MONGODB_REPLICA_SET_NAME=rs0");
      service(
          "mongo-" + i, "bitnami/mongodb:8.0", /* command= */ "", "/bitnami/mongodb", variables);
    }
  }

  private void service(
      String name, String image, String command, String dataPath, List<String> variables) {
    services.append("  ").append(name).append(":\n    image: ").append(image).append('\n');
    if (!command.isEmpty()) {
      services.append("    command: ").append(command).append('\n');
    }
    if (!variables.isEmpty()) {
      services.append("    environment:\n");
      variables.forEach(variable -> services.append("      - ").append(variable).append('\n'));
    }
    // A service without data, such as a sentinel, has no path.
    if (hasVolumes && !dataPath.isEmpty()) {
      services.append("    volumes: ['").append(name).append(':').append(dataPath).append("']\n");
      volumes.add("  " + name + ":\n");
    }
  }

  private static String join(int members, IntFunction<String> entry) {
    return IntStream.rangeClosed(1, members).mapToObj(entry).collect(Collectors.joining(","));
  }

  @SafeVarargs
  private <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
