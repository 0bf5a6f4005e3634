package godmode.detectors.deploy.common;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.compose.Detections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComposeSentinelsTest {
  private static List<String> detect(String compose) {
    return Detections.in(new SentinelsDetector(), compose);
  }

  @Test
  void sentinels_are_counted_for_the_server_they_watch() {
    assertThat(
            detect(
                """
                services:
                  primary: {image: redis}
                  s1: {image: redis, command: redis-server s.conf --sentinel monitor m primary 6379 2}
                  s2:
                    image: bitnami/redis-sentinel
                    environment: {REDIS_MASTER_HOST: primary}
                """))
        .containsExactly("3 primary sentinels=2", "3 primary sentinel-quorum=2");
  }

  @Test
  void detects_a_sentinel_whose_script_writes_its_configuration() {
    assertThat(
            detect(
                """
                services:
                  primary: {image: redis}
                  s1:
                    image: redis
                    entrypoint: [sh, -c]
                    command:
                      - |
                        echo 'sentinel monitor m primary 6379 2' > /tmp/s.conf
                        exec redis-server /tmp/s.conf --sentinel
                """))
        .containsExactly("3 primary sentinels=1", "8 primary sentinel-quorum=2");
  }

  @Test
  void detects_a_sentinel_by_its_name_if_it_runs_a_script() {
    String compose =
        """
        services:
          primary: {image: redis}
          redis-sentinel:
            image: redis
            command: sh /start.sh
            environment: {REDIS_MASTER_HOST: primary}
        """;

    assertThat(detect(compose))
        .containsExactly(
            "3 primary sentinels=1",
            "2 primary voters-product-guessed=true",
            "3 redis-sentinel voters-product-guessed=true");
    String server = compose.replace("sh /start.sh", "redis-server /redis.conf");
    assertThat(detect(server)).isEmpty();
    assertThat(Detections.in(new ServerSettingsDetector(), server))
        .containsExactly(
            "5 redis-sentinel unread-configuration=redis.conf is not in the repository");
    assertThat(detect(compose.replace("redis-sentinel:", "replica:")))
        .containsExactly(
            "2 primary voters-product-guessed=true", "3 replica voters-product-guessed=true");
  }

  @Test
  void reads_the_quorum_of_sentinels() {
    assertThat(
            detect(
                """
                services:
                  primary: {image: redis}
                  s1:
                    image: bitnami/redis-sentinel
                    environment: {REDIS_MASTER_HOST: primary, REDIS_SENTINEL_QUORUM: 1}
                """))
        .containsExactly("3 primary sentinels=1", "5 primary sentinel-quorum=1");
  }

  @Test
  void bitnami_sentinels_use_the_default_quorum() {
    String compose =
        """
        services:
          primary: {image: valkey/valkey}
          s1:
            image: bitnamilegacy/valkey-sentinel:8.0
            environment: {VALKEY_PRIMARY_HOST: primary}
        """;

    assertThat(detect(compose))
        .containsExactly("3 primary sentinels=1", "4 primary sentinel-quorum=2 (inferred)");
    assertThat(detect(compose.replace("bitnamilegacy", "acme")))
        .containsExactly("3 primary sentinels=1");
  }
}
