package godmode.detectors.deploy.common;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.kubernetes.Detections;
import org.junit.jupiter.api.Test;

class KubernetesSentinelsTest {
  private static final String PRIMARY =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: carts}
      spec:
        containers:
          - {name: master, image: "redis:7"}
          - {name: watch, image: "redis:7", command: [redis-sentinel, /etc/sentinel.conf]}
      """;

  private static final String WATCHERS =
      """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: watchers}
      spec:
        replicas: %s
        template:
          spec:
            containers:
              - name: sentinel
                image: redis:7
                env: [{name: SENTINEL, value: "true"}]
      """;

  @Test
  void counts_sidecar_sentinels_and_sentinels_in_separate_pods() {
    assertThat(Detections.in(new SentinelsDetector(), PRIMARY + WATCHERS.formatted("2")))
        .containsExactly("a.yaml:13 AttributeSeen[component=carts, said=sentinels=3 STATED]");
    assertThat(Detections.in(new SentinelsDetector(), PRIMARY))
        .containsExactly("a.yaml:3 AttributeSeen[component=carts, said=sentinels=1 STATED]");
  }

  @Test
  void counts_nothing_where_a_number_is_missing_or_several_servers_could_be_meant() {
    assertThat(Detections.in(new SentinelsDetector(), PRIMARY + WATCHERS.formatted("\"${N}\"")))
        .singleElement()
        .asString()
        .contains("AttributeUnread", "the files do not fix how many Sentinels run");
    String server =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s}
        spec: {containers: [{name: redis, image: "redis:7"}]}
        ---
        """;
    String two = server.formatted("carts") + server.formatted("sessions");
    assertThat(Detections.in(new SentinelsDetector(), two + WATCHERS.formatted("3"))).isEmpty();
  }

  @Test
  void a_server_that_only_queries_a_sentinel_is_not_a_sentinel() {
    String script =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: %s}
        spec:
          replicas: 3
          template:
            spec:
              containers:
                - name: redis
                  image: redis:7
                  command: [sh, -c]
                  args:
                    - |
                      %s
        ---
        """;
    String server =
        script.formatted(
            "carts",
            "primary=$(redis-cli -h redis-sentinel -p 26379 ping) && exec redis-server /a.conf");
    String sentinel =
        script.formatted(
            "watchers",
            "[ -f /data/s.conf ] || cp /a /data/s.conf; exec redis-sentinel /data/s.conf");
    assertThat(Detections.in(new SentinelsDetector(), server + sentinel))
        .containsExactly("a.yaml:20 AttributeSeen[component=carts, said=sentinels=3 STATED]");
  }

  @Test
  void a_sentinel_is_not_a_store() {
    assertThat(
            Detections.in(
                CombinedDetector.of(new ComponentDetector(), new InstanceCountDetector()),
                WATCHERS.formatted("3")))
        .contains(
            "a.yaml:11 ComponentSeen[name=watchers, type=COORDINATION, technology=.empty,"
                + " presence=DEPLOYED] (inferred)");
    assertThat(Detections.in(new StorageDetector(), WATCHERS.formatted("3")))
        .noneMatch(fact -> fact.contains("storage="));
  }
}
