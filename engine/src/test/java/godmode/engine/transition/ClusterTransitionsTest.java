package godmode.engine.transition;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a cluster survives the removal of members. */
class ClusterTransitionsTest {
  @TempDir private Path folder;

  private List<String> shrink(int before, int after, IntFunction<String> compose) {
    return new TwoRevisions(folder)
        .describe(
            Map.of("stack/compose.yaml", compose.apply(before)),
            Map.of("stack/compose.yaml", compose.apply(after)));
  }

  private static String each(int members, String template, String separator) {
    return IntStream.rangeClosed(1, members)
        .mapToObj(i -> template.replace("#", String.valueOf(i)))
        .collect(Collectors.joining(separator));
  }

  private static String etcd(int members) {
    return "services:\n"
        + each(
            members,
            """
              etcd-#:
                image: quay.io/coreos/etcd:v3.5.21
                environment: {ETCD_DATA_DIR: /data, ETCD_INITIAL_CLUSTER: '%s'}
                volumes: ['etcd-#:/data']
            """
                .formatted(each(members, "e#=http://etcd-#:2380", ",")),
            "");
  }

  private static String kafka(int brokers) {
    return "services:\n  zookeeper: {image: 'zookeeper:3.8'}\n"
        + each(
            brokers,
            """
              kafka-#:
                image: confluentinc/cp-kafka:7.6.0
                environment:
                  KAFKA_BROKER_ID: #
                  KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
                  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
                  KAFKA_MIN_INSYNC_REPLICAS: 2
                volumes: ['kafka-#:/var/lib/kafka/data']
            """,
            "");
  }

  @Test
  void voters_may_only_be_removed_while_a_majority_stays() {
    assertThat(shrink(3, 1, ClusterTransitionsTest::etcd))
        .containsExactly(
            "does-not-start: etcd loses its quorum when it goes from 3 members to 1 at once,"
                + " because stopped members still count");
    assertThat(shrink(5, 3, ClusterTransitionsTest::etcd)).isEmpty();
    assertThat(shrink(3, 5, ClusterTransitionsTest::etcd)).isEmpty();
  }

  @Test
  void removing_brokers_does_not_move_their_replicas() {
    assertThat(shrink(5, 3, ClusterTransitionsTest::kafka))
        .containsExactly(
            "does-not-start: some partitions of kafka stop accepting writes when it goes from 5"
                + " brokers to 3, because their replicas do not move by themselves");
    assertThat(shrink(4, 3, ClusterTransitionsTest::kafka))
        .containsExactly(
            "not judged: members are removed, and the files do not show whether their data was"
                + " moved; check that before you apply it");
  }

  @Test
  void a_topic_can_only_gain_partitions() {
    IntFunction<Map<String, String>> topic =
        partitions ->
            Map.of(
                "topic.yaml",
                """
                apiVersion: kafka.strimzi.io/v1beta2
                kind: KafkaTopic
                metadata: {name: orders, labels: {strimzi.io/cluster: events}}
                spec: {partitions: %d, replicas: 3}
                """
                    .formatted(partitions));
    TwoRevisions revisions = new TwoRevisions(folder);
    assertThat(revisions.describe(topic.apply(12), topic.apply(6)))
        .containsExactly(
            "rejected: changing partitions of the topic orders from 12 to 6 is refused: Kafka"
                + " cannot remove partitions");
    assertThat(revisions.describe(topic.apply(6), topic.apply(12))).isEmpty();
  }
}
