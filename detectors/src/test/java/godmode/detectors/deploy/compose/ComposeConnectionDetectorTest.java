package godmode.detectors.deploy.compose;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.common.CombinedDetector;
import godmode.detectors.deploy.common.ConnectionDetector;
import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComposeConnectionDetectorTest {
  private static List<String> detect(String compose) {
    return Detections.in(
        CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()), compose);
  }

  @Test
  void addresses_in_variables_are_connections() {
    assertThat(
            detect(
                """
                services:
                  order:
                    image: acme/order
                    environment:
                      SPRING_DATASOURCE_URL: jdbc:postgresql://db:5432/orders
                      KAFKA_BROKERS: kafka:9092
                      PAYMENT_URL: http://payment:8080
                      GREETING: payment
                  payment: {image: acme/payment}
                  db: {image: postgres}
                  kafka:
                    image: bitnami/kafka
                    environment: {KAFKA_ZOOKEEPER_CONNECT: 'zk:2181'}
                  zk: {image: zookeeper}
                """))
        .containsExactly(
            "5 order -> db data postgresql database=orders",
            "6 order -> kafka dependency kafka",
            "7 order -> payment call http",
            "13 kafka -> zk coordination zookeeper");
  }

  @Test
  void localhost_does_not_resolve_to_a_container_with_that_hostname() {
    assertThat(
            detect(
                """
                services:
                  orders: {image: acme/orders, environment: {PAYMENT_URL: 'http://localhost:8080'}}
                  kafka: {image: bitnami/kafka, hostname: localhost}
                """))
        .isEmpty();
  }

  @Test
  void shared_variables_count_only_if_the_sources_mention_them() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  orders: {build: orders, env_file: shared.env}
                  mails: {build: mails, env_file: shared.env}
                  db: {image: postgres}
                  cache: {image: redis}
                """)
            .with("shared.env", "DATABASE_URL=postgres://db:5432/shop\nREDIS_URL=redis://cache\n")
            .with("orders/main.py", "connect(os.environ['DATABASE_URL'])\n")
            .with("mails/settings.py", "class Settings(BaseSettings):\n  redis_url: str\n");

    assertThat(
            Detections.in(
                CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()),
                snapshot))
        .containsExactly(
            "shared.env:1 orders -> db data postgresql database=shop",
            "shared.env:2 mails -> cache data redis");
  }

  @Test
  void a_gateway_does_not_use_a_shared_variable_that_only_its_tests_mention() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  gateway: {build: gateway, env_file: shared.env}
                  db: {image: postgres, env_file: shared.env}
                """)
            .with("shared.env", "DATABASE_URL=postgres://db:5432/shop\n")
            .with("gateway/main.py", "serve()\n")
            .with("gateway/tests/setup.py", "clean(os.environ['DATABASE_URL'])\n");

    assertThat(
            Detections.in(
                CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()),
                snapshot))
        .isEmpty();
  }

  @Test
  void a_shared_file_of_all_addresses_yields_no_connections() {
    String compose =
        """
        services:
          posts: {image: acme/a, volumes: ['./all.json:/all.json']}
          users: {image: acme/b, volumes: ['./all.json:/all.json']}
          store: {image: mongo, volumes: ['./all.json:/all.json']}
        """;
    String all =
        "{\"posts\": {\"addr\": \"posts\"}, \"users\": {\"addr\": \"users\"},"
            + " \"store\": {\"addr\": \"store\"}}";

    assertThat(
            Detections.in(
                CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()),
                new MemorySnapshot().with("compose.yaml", compose).with("all.json", all)))
        .isEmpty();
  }

  @Test
  void spring_reads_the_configured_config_folders() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  orders:
                    image: acme/orders
                    environment: {SPRING_CONFIG_ADDITIONAL_LOCATION: 'optional:file:/etc/app/'}
                    volumes: ['./conf:/etc/app']
                  db: {image: postgres}
                """)
            .with("conf/application.yml", "spring.datasource.url: jdbc:postgresql://db/orders\n");

    assertThat(
            Detections.in(
                CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()),
                snapshot))
        .containsExactly("conf/application.yml:1 orders -> db data postgresql database=orders");
  }

  @Test
  void reads_dockerfile_variables_and_detects_a_cache_used_as_a_queue() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "compose.yaml",
                """
                services:
                  web: {build: web}
                  api: {image: acme/api, environment: {CELERY_BROKER_URL: 'redis://cache:6379'}}
                  cache: {image: redis}
                """)
            .with("web/Dockerfile", "FROM node:22\nENV API_HOST=api\n");

    assertThat(
            Detections.in(
                CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()),
                snapshot))
        .containsExactly("web/Dockerfile:2 web -> api call", "3 api -> cache publish redis");
  }

  @Test
  void counts_the_members_listed_in_a_client_address() {
    String project =
        """
        services:
          orders:
            image: acme/orders
            environment: {KAFKA_BROKERS: '%s'}
          k1: &broker
            image: bitnami/kafka
            environment: {KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: '1@k1:9093,2@k2:9093,3@k3:9093'}
          k2: *broker
          k3: *broker
        """;
    assertThat(detect(project.formatted("k1:9092")))
        .containsExactly("4 orders -> k1 dependency kafka known-members=1");
    assertThat(detect(project.formatted("k1:9092,k3:9092")))
        .containsExactly(
            "4 orders -> k1 dependency kafka known-members=2",
            "4 orders -> k3 dependency kafka known-members=2");
  }

  @Test
  void the_database_name_may_be_in_a_separate_variable() {
    assertThat(
            detect(
                """
                services:
                  a: {image: acme/a, environment: {DB_HOST: db, DB_NAME: shop, DB_PORT: "3306"}}
                  db: {image: mysql}
                """))
        .containsExactly("2 a -> db data mysql database=shop");
  }

  @Test
  void detects_a_connection_to_an_external_host() {
    assertThat(
            detect(
                """
                services:
                  a:
                    image: acme/a
                    environment:
                      REDIS_URL: redis://shop.cache.amazonaws.com:6379
                      DOCS_URL: https://www.acme.com/docs
                      SITE_URL: https://shop.example.com
                """))
        .containsExactly("5 a -> shop.cache.amazonaws.com data redis (inferred)");
  }

  @Test
  void members_of_one_cluster_have_no_connections_to_each_other() {
    assertThat(
            detect(
                """
                services:
                  a: {image: redis}
                  b: {image: redis, command: redis-server --replicaof a 6379}
                """))
        .isEmpty();
  }

  @Test
  void links_and_start_order_are_dependencies() {
    assertThat(
            detect(
                """
                services:
                  order: {image: acme/order, links: ["db:database"], depends_on: [db, init, gone]}
                  db: {image: mysql, command: mysqld}
                  init: {image: mysql, command: mysql -h db, profiles: [tools]}
                """))
        .containsExactly("2 order -> db dependency");
  }

  @Test
  void consoles_administer_and_exporters_measure() {
    assertThat(
            detect(
                """
                services:
                  ui:
                    image: rediscommander/redis-commander
                    environment: {REDIS_HOSTS: "local:cache:6379", REDIS_HOST: cache}
                  exporter: {image: oliver006/redis_exporter, environment: {REDIS_ADDR: "redis://cache:6379"}}
                  cache: {image: redis}
                """))
        .containsExactly("4 ui -> cache admin redis", "5 exporter -> cache metrics redis");
  }

  @Test
  void published_ports_are_user_entry_points() {
    assertThat(detect("services: {web: {image: acme/web, ports: ['8080:80', '5353:53/udp']}}"))
        .containsExactly("1 actor:user -> web user");
  }

  @Test
  void documents_embedded_in_variables_are_read_with_their_locations() {
    assertThat(
            detect(
                """
                services:
                  akhq:
                    image: tchiotludo/akhq
                    environment:
                      AKHQ_CONFIGURATION: |
                        akhq:
                          bootstrap.servers: "kafka:9092"
                  app: {image: acme/app, environment: {JAVA_OPTS: "-Dcache.url=redis://cache:6379"}}
                  kafka: {image: apache/kafka}
                  cache: {image: redis}
                """))
        .containsExactly("7 akhq -> kafka admin kafka", "8 app -> cache data redis");
  }

  @Test
  void a_logging_driver_reaches_the_port_that_a_container_publishes() {
    assertThat(
            detect(
                """
                services:
                  app: {image: acme/app, logging: {driver: fluentd}}
                  logs: {image: fluent/fluentd, ports: ["24224:24224"]}
                """))
        .containsExactly("2 app -> logs log fluentd", "3 actor:user -> logs user");
    assertThat(
            detect(
                """
                services:
                  app: {image: acme/app, logging: {driver: fluentd}}
                  logs: {image: acme/logs, ports: ["24224:24224"]}
                """))
        .containsExactly(
            "2 app -> logs log fluentd",
            "2 logs logging fluentd (inferred)",
            "3 actor:user -> logs user");
  }

  @Test
  void a_service_is_reached_by_the_names_of_its_replicas_and_by_its_virtual_host() {
    String compose =
        """
        name: lib
        services:
          desk:
            image: lib/desk
            environment:
              LOANS_URL: http://lib-loans-2:8080
              LOGIN_URL: https://login.lib.org
              CORS_ORIGINS: http://page:3000
          loans: {image: lib/loans}
          login: {image: lib/login, environment: {VIRTUAL_HOST: login.lib.org}}
          page: {image: lib/page}
        """;

    assertThat(
            Detections.in(
                CombinedDetector.of(new ConnectionDetector(), new ComposeConnectionDetector()),
                compose))
        .containsExactlyInAnyOrder("6 desk -> loans call http", "7 desk -> login call http");
  }
}
