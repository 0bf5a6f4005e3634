package godmode.detectors.deploy.common;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.compose.Detections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComposeServerSettingsTest {
  private static List<String> detect(String compose) {
    return Detections.in(new ServerSettingsDetector(), compose);
  }

  @Test
  void settings_are_reported_at_their_source_line() {
    assertThat(
            detect(
                """
                x-env: &env
                  KAFKA_CFG_MIN_INSYNC_REPLICAS: 2
                services:
                  kafka:
                    image: bitnami/kafka
                    environment:
                      <<: *env
                      KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: ${COPIES}
                """))
        .containsExactly(
            "2 kafka min-insync-replicas=2",
            "8 kafka replication-factor? KAFKA_CFG_DEFAULT_REPLICATION_FACTOR has no readable"
                + " value");
  }

  @Test
  void an_inline_config_is_reported_at_its_source_line() {
    assertThat(
            detect(
                """
                services:
                  kafka:
                    image: apache/kafka
                    configs: [{source: server, target: /mnt/shared/config/server.properties}]
                configs:
                  server:
                    content: |
                      # copies
                      min.insync.replicas=2
                """))
        .containsExactly("9 kafka min-insync-replicas=2");
  }
}
