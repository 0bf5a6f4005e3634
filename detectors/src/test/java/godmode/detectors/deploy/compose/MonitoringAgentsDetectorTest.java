package godmode.detectors.deploy.compose;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import org.junit.jupiter.api.Test;

class MonitoringAgentsDetectorTest {
  @Test
  void agents_with_the_docker_socket_monitor_every_container() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  orders: {image: acme/orders}
                  db: {image: postgres}
                  metrics:
                    image: google/cadvisor
                    volumes: ["/var/run:/var/run:rw"]
                  logs:
                    image: docker.elastic.co/beats/filebeat:7.1
                    volumes: ["/var/lib/docker/containers:/c:ro"]
                """);

    assertThat(Detections.in(new MonitoringAgentsDetector(), snapshot))
        .containsExactly(
            "6 metrics -> orders metrics (inferred)",
            "6 metrics -> db metrics (inferred)",
            "6 metrics -> logs metrics (inferred)",
            "9 orders -> logs log (inferred)",
            "9 db -> logs log (inferred)",
            "9 metrics -> logs log (inferred)");
  }

  @Test
  void a_collector_of_logs_reads_what_others_write_into_its_volume() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  orders:
                    image: acme/orders
                    volumes: ["log:/var/log/orders"]
                  db: {image: postgres, volumes: ["data:/var/lib/postgresql/data"]}
                  logs:
                    image: docker.elastic.co/beats/filebeat:7.1
                    volumes: ["log:/log:ro"]
                """);

    assertThat(Detections.in(new MonitoringAgentsDetector(), snapshot))
        .containsExactly("4 orders -> logs log (inferred)");
  }

  @Test
  void gateways_consoles_and_agents_without_the_socket_monitor_nothing() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  orders: {image: acme/orders}
                  edge:
                    image: traefik
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
                  console:
                    image: portainer/portainer
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
                  metrics: {image: google/cadvisor}
                """);

    assertThat(Detections.in(new MonitoringAgentsDetector(), snapshot)).isEmpty();
  }
}
