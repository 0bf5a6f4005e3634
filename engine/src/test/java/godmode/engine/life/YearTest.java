package godmode.engine.life;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.core.assembly.evidence.Mishap.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YearTest {
  @TempDir Path folder;

  private static final String SERVER =
      """
      services:
        db:
          image: %s
          %s
          volumes: ['data:%s']
      volumes: {data: {}}
      """;

  @Test
  void container_logs_grow_unless_the_service_or_the_engine_limits_them() {
    assertThat(Days.of(folder, Map.of("compose.yaml", postgres(""))).lines(Kind.UNLIMITED_LOG))
        .containsExactly(
            "compose.yaml:2 The container logs of db can fill the disk of the host: Docker's json-file driver has no max-size, unless the host's daemon.json sets one");
    for (Map<String, String> files :
        List.of(
            Map.of("compose.yaml", postgres("logging: {options: {max-size: 10m}}")),
            Map.of("compose.yaml", postgres("logging: {driver: journald}")),
            Map.of("compose.yaml", postgres(""), "host/daemon.json", "{\"log-driver\": \"local\"}"),
            Map.of("compose.dev.yaml", postgres("")),
            Map.of("compose.yaml", "services: {web: {image: 'nginx:1.27'}}"))) {
      assertThat(Days.of(folder, files).lines(Kind.UNLIMITED_LOG)).as("%s", files).isEmpty();
    }
  }

  @Test
  void a_setting_that_keeps_everything_is_reported_in_each_spelling() {
    assertThat(growth(postgres("command: postgres -c archive_mode=on")))
        .containsExactly(
            "compose.yaml:4 Nothing limits the disk space of the WAL files of db: archive_mode is on without an archive_command, so the server keeps each of them");
    for (String compose :
        List.of(
            postgres(
                "command: [postgres, -c, archive_mode=on, -c, 'archive_command=cp %p /archive/%f']"),
            mysql("mysql:8.4", "--binlog-expire-logs-seconds=0"),
            mysql("mysql:8.4", "--general-log=1"),
            mysql("mysql:5.7", "--log-bin=mysql-bin"),
            SERVER.formatted(
                "redis:7",
                "command: redis-server --appendonly yes --auto-aof-rewrite-percentage 0",
                "/data"),
            SERVER.formatted(
                "confluentinc/cp-kafka:7.6.0",
                "environment: {KAFKA_LOG_RETENTION_HOURS: -1}",
                "/var/lib/kafka/data"),
            SERVER.formatted("clickhouse/clickhouse-server:24.8", "", "/var/lib/clickhouse"),
            SERVER.formatted("grafana/loki:3.1.0", "", "/loki"))) {
      assertThat(growth(compose)).as(compose).hasSize(1);
    }
  }

  @Test
  void a_limit_a_default_that_expires_or_a_cleanup_job_ends_the_growth() {
    assertThat(growth(mysql("mysql:8.4", "--log-bin=mysql-bin"))).isEmpty();
    assertThat(growth(mysql("mariadb:11.4", "--log-bin"))).isEmpty();
    assertThat(growth(mysql("mysql:5.7", "--log-bin --expire-logs-days=7"))).isEmpty();
    assertThat(
            growth(
                postgres(
                    "command: [postgres, -c, archive_mode=on, -c, 'archive_command=wal-g wal-push %p']")))
        .isEmpty();
    Map<String, String> cleaned =
        Map.of(
            "compose.yaml",
            mysql("mysql:5.7", "--log-bin"),
            "clean.sh",
            "mysql -e 'PURGE BINARY LOGS BEFORE NOW()'");
    assertThat(Days.of(folder, cleaned).lines(Kind.GROWING_DATA)).isEmpty();
  }

  @Test
  void a_deployment_that_pulls_on_a_server_has_to_remove_old_images() {
    assertThat(images(""))
        .containsExactly(
            ".github/workflows/deploy.yml:6 Old images pile up on the host that holds the data of db: each deployment pulls or builds new ones, and nothing in this repository removes any");
    assertThat(images(" && docker image prune -af")).isEmpty();
  }

  private List<String> images(String cleanup) {
    String workflow =
        """
        on: {push: {branches: [main]}}
        jobs:
          deploy:
            runs-on: ubuntu-latest
            steps:
              - run: ssh shop.example.com 'cd /srv/shop && docker compose pull && docker compose up -d%s'
        """;
    return Days.of(
            folder,
            Map.of(
                "compose.yaml",
                    postgres("").replace("services:\n", "services:\n  api: {image: shop/api}\n"),
                ".github/workflows/deploy.yml", workflow.formatted(cleanup)))
        .lines(Kind.KEPT_IMAGES);
  }

  private static String postgres(String line) {
    return SERVER.formatted("postgres:16", line, "/var/lib/postgresql/data");
  }

  private static String mysql(String image, String options) {
    return SERVER.formatted(image, "command: " + options, "/var/lib/mysql");
  }

  private List<String> growth(String compose) {
    return Days.of(folder, Map.of("compose.yaml", compose)).lines(Kind.GROWING_DATA);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      quoteCharacter = '`',
      textBlock =
          """
      certonly --webroot ! init: true ! compose.yaml:3 The TLS certificate of edge expires within 90 days: no script or schedule in this repository renews it with certbot
      sh -c 'while certbot renew; do sleep 12h; done' ! init: true ! compose.yaml:2 Clients of edge may get an expired TLS certificate: certbot renews the files, but nothing in this repository reloads the server afterwards
      sh -c 'while certbot renew; do sleep 12h; done' ! command: "sh -c 'while sleep 6h; do nginx -s reload; done & exec nginx'" !
      """)
  void a_certificate_must_be_renewed_and_loaded(String command, String fields, String expected) {
    String compose =
        """
        services:
          edge: {image: "nginx:1.27", volumes: ["./tls:/etc/letsencrypt"], %s}
          certbot: {image: certbot/certbot, volumes: ["./tls:/etc/letsencrypt"], command: "%s"}
        """
            .formatted(fields, command);
    Map<String, String> files =
        Map.of("compose.yaml", compose, "first.sh", "docker compose exec edge nginx -s reload");

    assertThat(Days.of(folder, files).lines(Kind.UNRENEWED_CERTIFICATE, Kind.UNLOADED_CERTIFICATE))
        .isEqualTo(Stream.ofNullable(expected).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      quoteCharacter = '`',
      textBlock =
          """
      ENV NODE_OPTIONS=--max-old-space-size=4096 ! Dockerfile:2 The kernel may kill web for lack of memory: its heap or cache may grow to 4096 MiB, but its container is limited to 1024 MiB
      CMD ["java", "-Xmx2g", "-jar", "a.jar"] ! Dockerfile:2 The kernel may kill web for lack of memory: its heap or cache may grow to 2048 MiB, but its container is limited to 1024 MiB
      ENV NODE_OPTIONS=--max-old-space-size=4096; CMD ["node", "--max-old-space-size=700", "a.js"] !
      """)
  void a_heap_must_fit_into_its_container(String steps, String expected) {
    Days days = Days.of(folder, Manifests.built("FROM node:22; " + steps, "mem_limit: 1G"));

    assertThat(days.lines(Kind.OVERSIZED_MEMORY)).isEqualTo(Stream.ofNullable(expected).toList());
  }
}
