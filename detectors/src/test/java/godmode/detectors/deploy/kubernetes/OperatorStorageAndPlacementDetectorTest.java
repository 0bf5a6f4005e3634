package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.formats.yaml.ConfigNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperatorStorageAndPlacementDetectorTest {
  private static List<String> facts(String api, String kind, String spec) {
    String manifest =
        "{apiVersion: %s, kind: %s, metadata: {name: db}, spec: %s}".formatted(api, kind, spec);
    return Detections.in(new OperatorStorageAndPlacementDetector(), manifest).stream()
        .map(line -> line.replaceAll(".*(said|other)=([^]]*)].*", "$2"))
        .toList();
  }

  @Test
  void every_fact_of_the_table_is_an_attribute_with_a_value_of_its_type() {
    assertThat(OperatorProfile.all()).hasSizeGreaterThan(30);
    for (ConfigNode.Entry kind : OperatorProfile.all()) {
      OperatorProfile profile = new OperatorProfile(kind.value());
      for (ConfigNode.Entry rule :
          Stream.concat(profile.facts("group").stream(), profile.facts("cluster").stream())
              .toList()) {
        Attribute<?> attribute = Attributes.named(rule.key()).orElseThrow();
        Stream.concat(
                Stream.of(rule.value()),
                rule.value().entries().stream().map(ConfigNode.Entry::value))
            .filter(value -> value.isScalar() && !value.written().matches("\\$.*|all"))
            .forEach(
                value ->
                    assertThat(attribute.parse(value.written()))
                        .as(kind.key() + " " + attribute)
                        .isPresent());
      }
    }
  }

  @Test
  void what_a_resource_leaves_out_has_the_default_of_its_operator() {
    assertThat(facts("postgresql.cnpg.io/v1", "Cluster", "{instances: 3}"))
        .containsExactly(
            "db-rw",
            "db-r",
            "db-ro",
            "storage=claim DEFAULT",
            "persistent=true DEFAULT",
            "node-spread=preferred DEFAULT",
            "max-unavailable=1 DEFAULT",
            "orchestrator=kubernetes STATED");
    assertThat(facts("kafka.strimzi.io/v1beta2", "Kafka", "{kafka: {replicas: 3}}"))
        .containsExactly(
            "db-kafka-bootstrap",
            "db-kafka-brokers",
            "node-spread=none DEFAULT",
            "max-unavailable=1 DEFAULT",
            "shutdown-grace=PT30S DEFAULT",
            "orchestrator=kubernetes STATED");
    assertThat(facts("dragonflydb.io/v1alpha1", "Dragonfly", "{replicas: 2}"))
        .containsExactly(
            "failover=automatic DEFAULT",
            "fenced=false DEFAULT",
            "storage=memory DEFAULT",
            "persistent=false DEFAULT",
            "node-spread=none DEFAULT",
            "orchestrator=kubernetes STATED");
    assertThat(facts("clickhouse.altinity.com/v1", "ClickHouseInstallation", "{configuration: {}}"))
        .contains("persistent=false DEFAULT");
  }

  @Test
  void a_default_without_a_source_is_only_inferred() {
    assertThat(facts("broker.amq.io/v1beta1", "ActiveMQArtemis", "{deploymentPlan: {size: 2}}"))
        .contains("persistent=false INFERRED");
  }

  @Test
  void an_opstree_cluster_uses_its_claims_only_with_persistence_enabled() {
    String api = "redis.redis.opstreelabs.in/v1beta2";
    String spec = "{clusterSize: 3, storage: {volumeClaimTemplate: {spec: {}}}%s}";
    assertThat(facts(api, "RedisCluster", spec.formatted(""))).contains("persistent=false DEFAULT");
    assertThat(facts(api, "RedisCluster", spec.formatted(", persistenceEnabled: true")))
        .contains("persistent=true STATED", "flush=each-second STATED");
  }

  @Test
  void what_it_writes_wins_and_a_placeholder_is_no_default() {
    assertThat(
            facts(
                "postgresql.cnpg.io/v1",
                "Cluster",
                "{instances: 3, enablePDB: false, storage: {storageClass: local-path}, affinity: {podAntiAffinityType: '${SPREAD}'}}"))
        .containsExactly(
            "db-rw",
            "db-r",
            "db-ro",
            "storage=node STATED",
            "persistent=true STATED",
            "max-unavailable=3 STATED",
            "orchestrator=kubernetes STATED");
  }

  @Test
  void voters_in_a_group_of_their_own_have_their_own_storage() {
    assertThat(
            facts(
                "kafka.strimzi.io/v1beta2",
                "Kafka",
                "{kafka: {replicas: 3, storage: {type: jbod}}, zookeeper: {replicas: 1, storage: {type: ephemeral}}}"))
        .contains(
            "voters=1 STATED",
            "dedicated-voters=true STATED",
            "storage=claim STATED",
            "voters-storage=pod STATED");
  }
}
