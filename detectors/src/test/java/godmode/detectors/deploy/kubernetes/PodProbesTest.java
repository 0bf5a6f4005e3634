package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.common.LifecycleDetector;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodProbesTest {
  private static final String SERVICE =
      """
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: orders}
      spec: {selector: {app: orders}, ports: [{port: 80}]}
      """;

  private static List<String> detect(String probes, String further) {
    return Detections.in(
            new LifecycleDetector(),
            """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: orders}
        spec:
          template:
            metadata: {labels: {app: orders}}
            spec:
              containers:
                - name: orders
                  image: example/orders:1
        """
                + probes.indent(10)
                + further)
        .stream()
        .filter(said -> !said.contains("stopped-per-update"))
        .toList();
  }

  @Test
  void a_container_without_a_probe_is_ready_when_it_runs() {
    assertThat(detect("", SERVICE))
        .containsExactly(
            "a.yaml:9 AttributeSeen[component=orders, said=readiness-probe=false STATED]");
  }

  @Test
  void a_liveness_probe_does_not_gate_traffic() {
    assertThat(detect("livenessProbe: {httpGet: {path: /actuator/health, port: 80}}", SERVICE))
        .containsExactly(
            "a.yaml:11 AttributeSeen[component=orders, said=liveness-path=/actuator/health STATED]",
            "a.yaml:9 AttributeSeen[component=orders, said=readiness-probe=false STATED]");
  }

  @Test
  void a_readiness_or_startup_probe_gates_traffic() {
    assertThat(detect("readinessProbe: {grpc: {port: 80}}", SERVICE))
        .containsExactly(
            "a.yaml:11 AttributeSeen[component=orders, said=readiness-probe=true STATED]");
    assertThat(detect("startupProbe: {tcpSocket: {port: 80}}", SERVICE))
        .containsExactly(
            "a.yaml:11 AttributeSeen[component=orders, said=readiness-probe=true STATED]");
  }

  @Test
  void reports_nothing_for_pods_without_a_service() {
    assertThat(detect("", "")).isEmpty();
  }
}
