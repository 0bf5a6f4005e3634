package godmode.detectors.deploy.common;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.compose.Detections;
import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HaproxyWriteRoutingDetectorTest {
  private static List<String> detect(String configuration) {
    return Detections.in(
        new HaproxyWriteRoutingDetector(),
        new MemorySnapshot()
            .with("haproxy.cfg", configuration)
            .with(
                "compose.yaml",
                """
                services:
                  proxy: {image: 'haproxy:3.0', volumes: ['./haproxy.cfg:/etc/haproxy/haproxy.cfg']}
                  a: {image: 'postgres:17'}
                  b: {image: 'postgres:17'}
                  web: {image: 'nginx:1.27'}
                """));
  }

  @Test
  void a_check_that_only_tests_for_a_response_is_a_liveness_check() {
    assertThat(
            detect(
                """
                listen db
                  mode tcp
                  server a a:5432 check
                  server b b:5432 check
                """))
        .containsExactly(
            "haproxy.cfg:3 proxy writes-routed-by=liveness",
            "haproxy.cfg:3 a follows-primary=false");
  }

  @Test
  void a_role_check_counts_in_its_own_section_and_in_the_defaults() {
    assertThat(
            detect(
                """
                backend db
                  option httpchk GET /primary
                  server a a:5432 check port 8008
                  server b b:5432 check port 8008
                """))
        .containsExactly(
            "haproxy.cfg:3 proxy writes-routed-by=role", "haproxy.cfg:3 a follows-primary=true");
    assertThat(
            detect(
                """
                defaults
                  option httpchk GET /primary
                backend db
                  server a a:5432
                  server b b:5432
                """))
        .containsExactly(
            "haproxy.cfg:4 proxy writes-routed-by=role", "haproxy.cfg:4 a follows-primary=true");
  }

  @Test
  void read_backends_backup_servers_and_other_services_are_not_write_routes() {
    String section =
        """
        listen %s
          server a a:5432
          server b %s
        """;
    assertThat(detect(section.formatted("db", "b:5432"))).hasSize(2);
    assertThat(detect(section.formatted("db-read", "b:5432"))).isEmpty();
    assertThat(detect(section.formatted("db", "b:5432 check backup"))).isEmpty();
    assertThat(detect(section.formatted("db", "web:80"))).isEmpty();
    assertThat(detect(section.formatted("db", "b:5432").replaceAll("(?m)^", "#"))).isEmpty();
  }
}
