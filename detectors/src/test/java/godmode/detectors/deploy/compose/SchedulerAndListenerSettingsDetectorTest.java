package godmode.detectors.deploy.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SchedulerAndListenerSettingsDetectorTest {
  private static List<String> detect(String compose) {
    return Detections.in(new SchedulerAndListenerSettingsDetector(), compose);
  }

  @Test
  void several_databases_on_one_volume_are_said_and_one_for_each_node_is_not() {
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
        .containsExactly("3 db max-connections=100");
  }

  @Test
  void a_heap_is_compared_with_a_limit_only_where_both_are_written() {
    String logs =
        """
        services:
          logs:
            image: example/logs:1
            environment: {JAVA_OPTS: -Xmx1g}
            %s
        """;
    assertThat(detect(logs.formatted("mem_limit: 1g")))
        .containsExactly("5 logs memory-limit=1024", "4 logs own-memory=1024");
    assertThat(detect(logs.formatted("restart: always"))).isEmpty();
  }
}
