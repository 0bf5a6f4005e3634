package godmode.detectors.deploy.common;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.kubernetes.Detections;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubernetesVoterCountTest {
  private static List<String> detect(String roles, String replicas) {
    return Detections.in(
        new VoterCountDetector(),
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: events}
        spec:
          replicas: %s
          template:
            spec:
              containers:
                - name: kafka
                  image: apache/kafka:3.9.1
                  env: [{name: KAFKA_PROCESS_ROLES, value: "%s"}]
        """
            .formatted(replicas, roles));
  }

  @Test
  void controllers_vote_whether_or_not_they_are_brokers() {
    assertThat(detect("broker,controller", "3"))
        .containsExactly(
            "a.yaml:5 AttributeSeen[component=events, said=voters=3 DEFAULT] (inferred)");
    assertThat(detect("controller", "5")).hasSize(1);
  }

  @Test
  void nats_servers_vote_if_jetstream_is_enabled() {
    String nats =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: events}
        spec:
          replicas: 4
          template:
            spec:
              containers:
                - name: nats
                  image: nats:2.12
                  args: [--jetstream, "--routes=nats://events-0.events:6222"]
        """;

    assertThat(Detections.in(new VoterCountDetector(), nats))
        .containsExactly(
            "a.yaml:5 AttributeSeen[component=events, said=voters=4 DEFAULT] (inferred)");
    assertThat(Detections.in(new VoterCountDetector(), nats.replace("--jetstream, ", "")))
        .isEmpty();
    assertThat(Detections.in(new VoterCountDetector(), nats.replace("routes", "user"))).isEmpty();
  }

  @Test
  void reports_no_voters_for_plain_brokers_or_an_unresolved_count() {
    assertThat(detect("broker", "3")).isEmpty();
    assertThat(detect("controller", "\"${N}\"")).isEmpty();
  }
}
