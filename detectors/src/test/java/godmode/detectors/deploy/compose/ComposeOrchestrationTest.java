package godmode.detectors.deploy.compose;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.common.CombinedDetector;
import godmode.detectors.deploy.common.PlacementDetector;
import godmode.detectors.deploy.common.PlatformDetector;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComposeOrchestrationTest {
  private static List<String> detect(String compose) {
    return Detections.in(
        CombinedDetector.of(new PlatformDetector(), new PlacementDetector()), compose);
  }

  @Test
  void reports_replicas_that_share_a_volume_unless_there_is_one_per_node() {
    String database =
        """
        services:
          db:
            image: postgres:17
            volumes: ["db:/var/lib/postgresql/data"]
            deploy: {replicas: 3%s}
        volumes: {db: }
        """;
    assertThat(detect(database.formatted("")))
        .contains("4 db shared-claim=db", "4 db update-order=stop-first");
    assertThat(detect(database.formatted(", update_config: {order: start-first}")))
        .contains("5 db update-order=overlap");
    assertThat(detect(database.formatted(", placement: {max_replicas_per_node: 1}")))
        .noneMatch(fact -> fact.contains("shared-claim") || fact.contains("update-order"));
  }
}
