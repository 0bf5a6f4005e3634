package godmode.detectors.app.spring;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpringDetectorsTest {
  private static final String YML = "orders/src/main/resources/application.yml";

  private final MemorySnapshot snapshot = new MemorySnapshot();

  private SpringDetectorsTest with(String application, String... artifacts) {
    return module("orders", application, artifacts);
  }

  private SpringDetectorsTest module(String folder, String application, String... artifacts) {
    StringBuilder pom = new StringBuilder("<project><artifactId>" + folder + "</artifactId>");
    pom.append("<dependencies>");
    for (String artifact : artifacts) {
      pom.append("<dependency><groupId>g</groupId><artifactId>")
          .append(artifact)
          .append("</artifactId></dependency>");
    }
    snapshot
        .with(folder + "/pom.xml", pom + "</dependencies></project>")
        .with(folder + "/Dockerfile", "FROM scratch\n")
        .with(folder + "/src/main/resources/application.yml", application);
    return this;
  }

  private List<String> data() {
    return EvidenceLines.by(new DataSourcesDetector(), snapshot);
  }

  @Test
  void reads_every_host_and_the_database_of_a_connection_string() {
    with(
        """
        spring.datasource.url: jdbc:postgresql://db-a:5432,db-b/orders?ssl=true
        reports.url: jdbc:mysql://user:p@w@reports:3306/r
        """);

    assertThat(data())
        .containsExactly(
            YML + ":1 ~db-a joined=true",
            YML + ":1 db-a = db-b",
            YML + ":1 db-a is database postgresql",
            YML + ":1 db-b is database postgresql",
            YML + ":1 path:orders -> db-a data postgresql orders",
            YML + ":1 path:orders -> db-b data postgresql orders",
            YML + ":2 reports is database mysql",
            YML + ":2 path:orders -> reports data mysql r");
  }

  @Test
  void reads_the_write_concern_of_a_mongodb_client() {
    with("a: mongodb://m1,m2/carts?replicaSet=r&w=1\nb: mongodb://m3/carts?w=majority\n");

    assertThat(data())
        .contains(
            YML + ":1 path:orders -> m1 data mongodb carts leader",
            YML + ":2 path:orders -> m3 data mongodb carts majority");
  }

  @Test
  void tells_schemas_of_one_database_apart() {
    with(
        "spring.datasource.url: jdbc:postgresql://db/shop?ssl=false&currentSchema=orders\n",
        "spring-boot-starter-data-jpa");

    assertThat(data())
        .containsExactly(
            YML + ":1 db is database postgresql",
            YML + ":1 path:orders -> db data postgresql shop/orders");
  }

  @Test
  void an_embedded_database_is_not_a_connection() {
    with("spring.datasource.url: jdbc:h2:mem:x\nother.url: jdbc:h2:file:./x\n");

    assertThat(data()).isEmpty();
  }

  @Test
  void a_loopback_or_unknown_host_gives_only_the_technology() {
    with(
        """
        a: jdbc:postgresql://localhost:5432/orders
        b: mongodb://${MONGO_HOST}:27017/carts
        c: mongodb://u:${PASSWORD}@mongo/carts
        d: mongodb://host:port/carts
        """);

    assertThat(data())
        .containsExactly(
            YML + ":1 path:orders -> tech:postgresql data postgresql orders",
            YML + ":2 ~path:orders -> tech:mongodb data mongodb carts",
            YML + ":3 mongo is database mongodb",
            YML + ":3 path:orders -> mongo data mongodb carts",
            YML + ":4 ~path:orders -> tech:mongodb data mongodb carts");
  }

  @Test
  void finds_the_container_that_publishes_the_port_of_a_loopback_address() {
    snapshot.with(
        "infra/services.yaml",
        """
        services:
          records: {image: 'postgres:17', ports: ['5432:5432']}
          carts: {image: 'mongo:8', ports: ['27117:27017']}
          locks: {image: 'redis:8', ports: ['6380:6379']}
          sessions: {image: 'redis:8', ports: ['127.0.0.1:6379:6379']}
        """);
    with(
        """
        a: jdbc:postgresql://localhost:5432/orders
        b: mongodb://127.0.0.1:27117/carts
        spring.data.redis: {host: localhost, port: 6380}
        ---
        spring.config.activate.on-profile: prod
        b: mongodb://localhost/carts
        """);

    assertThat(data())
        .containsExactly(
            YML + ":1 path:orders -> records data postgresql orders",
            YML + ":2 path:orders -> carts data mongodb carts",
            YML + ":3 path:orders -> locks data redis",
            YML + ":6 path:orders -> tech:mongodb data mongodb carts [production]");
  }

  @Test
  void a_port_resolves_to_containers_of_the_same_sample() {
    snapshot
        .with("a/compose.yaml", "services: {a-db: {image: 'postgres', ports: ['5432:5432']}}")
        .with("b/compose.yaml", "services: {b-db: {image: 'postgres', ports: ['5432:5432']}}");
    module("a/app", "a: jdbc:postgresql://localhost:5432/a\n");
    module("b/app", "b: jdbc:postgresql://localhost:5432/b\n");
    module("c/app", "c: jdbc:postgresql://localhost:5432/c\n");

    assertThat(data())
        .extracting(line -> line.replaceFirst("^.*yml:1 ", ""))
        .containsExactly(
            "path:a/app -> a-db data postgresql a",
            "path:b/app -> b-db data postgresql b",
            "path:c/app -> tech:postgresql data postgresql c");
  }

  @Test
  void reads_hosts_under_the_keys_of_spring() {
    with(
        """
        spring:
          data.mongodb: {host: mongo, database: carts}
          redis.sentinel.nodes: s1:26379, s2:26379
        """);

    assertThat(data())
        .containsExactly(
            YML + ":2 mongo is database mongodb",
            YML + ":2 path:orders -> mongo data mongodb carts",
            YML + ":3 s1 is cache redis",
            YML + ":3 path:orders -> s1 data redis",
            YML + ":3 s2 is cache redis",
            YML + ":3 path:orders -> s2 data redis");
  }

  @Test
  void reports_only_the_differences_for_a_profile() {
    with(
        """
        spring.datasource.url: jdbc:postgresql://db/orders
        cache: redis://cache
        ---
        spring.config.activate.on-profile: prod
        spring.datasource.url: jdbc:postgresql://db-prod/orders
        """);

    assertThat(data())
        .containsExactly(
            YML + ":1 db is database postgresql",
            YML + ":1 path:orders -> db data postgresql orders",
            YML + ":2 cache is cache redis",
            YML + ":2 path:orders -> cache data redis",
            YML + ":5 db-prod is database postgresql [production]",
            YML + ":5 path:orders -> db-prod data postgresql orders [production]");
  }

  @Test
  void prefers_the_profile_and_the_variables_of_the_deployment() {
    with(
        """
        spring.datasource.url: jdbc:h2:mem:x
        ---
        spring.config.activate.on-profile: docker
        spring.datasource.url: jdbc:postgresql://${DB:db}/orders
        """);
    snapshot.with(
        "compose.yaml",
        """
        services:
          orders:
            build: orders
            environment: {SPRING_PROFILES_ACTIVE: docker, DB: pg}
        """);

    assertThat(data())
        .containsExactly(
            YML + ":4 pg is database postgresql",
            YML + ":4 path:orders -> pg data postgresql orders");
  }

  @Test
  void prefers_the_profile_of_a_manifest() {
    with(
        """
        spring.datasource.url: jdbc:h2:mem:x
        ---
        spring.profiles: k8s
        spring.datasource.url: jdbc:postgresql://db/orders
        """);
    snapshot.with(
        "k8s/orders.yaml",
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: orders}
        spec:
          template:
            spec:
              containers:
                - name: orders
                  image: shop/orders
                  env:
                    - {name: SPRING_PROFILES_ACTIVE, value: k8s}
        """);

    assertThat(data())
        .containsExactly(
            YML + ":4 db is database postgresql",
            YML + ":4 path:orders -> db data postgresql orders");
  }

  @Test
  void files_served_by_a_config_server_are_attributed_to_its_clients() {
    module(
            "config",
            "spring: {profiles.active: native, cloud.config.server.native.search-locations:"
                + " 'classpath:/shared'}\n")
        .module("orders", "spring.application.name: orders\n", "starter-data-mongodb");
    snapshot
        .with("config/src/main/resources/shared/orders.yml", "spring.data.mongodb.host: db\n")
        .with("config/src/main/resources/shared/application.yml", "spring.rabbitmq.host: mq\n");

    assertThat(data())
        .containsExactly(
            "config/src/main/resources/shared/orders.yml:1 db is database mongodb",
            "config/src/main/resources/shared/orders.yml:1 path:orders -> db data mongodb");
    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot)).isEmpty();
  }

  @Test
  void reports_the_message_direction_if_settings_show_it() {
    with(
        """
        spring.kafka:
          bootstrap-servers: k1:9092,k2:9092
          consumer.group-id: orders
          listener.missing-topics-fatal: false
        spring.rabbitmq.host: mq
        """,
        "spring-kafka",
        "spring-boot-starter-amqp");

    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot))
        .containsExactly(
            YML + ":2 ~k1 joined=true",
            YML + ":2 k1 = k2",
            YML + ":2 k1 is broker kafka",
            YML + ":3 path:orders -> k1 consume kafka",
            YML + ":2 k2 is broker kafka",
            YML + ":3 path:orders -> k2 consume kafka",
            YML + ":5 mq is broker rabbitmq",
            YML + ":5 ~path:orders -> mq publish rabbitmq");
  }

  @Test
  void reads_the_acks_setting_of_a_kafka_producer() {
    String settings = "spring.kafka: {bootstrap-servers: k1, producer: {%s, key-serializer: a.B}}";
    assertThat(publishing(settings.formatted("acks: 1"))).endsWith("publish kafka leader");
    assertThat(publishing(settings.formatted("acks: '0'"))).endsWith("publish kafka none");
    assertThat(publishing(settings.formatted("acks: all"))).endsWith("publish kafka all");
    assertThat(publishing(settings.formatted("properties: {acks: -1}")))
        .endsWith("publish kafka all");
    assertThat(publishing(settings.formatted("acks: '${ACKS}'"))).endsWith("publish kafka");
  }

  private static String publishing(String settings) {
    SpringDetectorsTest one = new SpringDetectorsTest().with(settings, "spring-kafka");
    return EvidenceLines.by(new MessagingDetector(), one.snapshot).stream()
        .filter(line -> line.contains("publish"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void reads_brokers_under_keys_of_the_application() {
    with("kafka-config:\n  bootstrap-servers: k1:9092, localhost:19092\n", "kafka-messaging");

    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot))
        .containsExactly(
            YML + ":2 k1 is broker kafka",
            YML + ":2 ~path:orders -> k1 publish kafka",
            YML + ":2 ~path:orders -> tech:kafka publish kafka");
  }

  @Test
  void spring_cloud_bus_and_metrics_traffic_are_not_application_messages() {
    with(
        "spring.rabbitmq.host: mq\n",
        "spring-cloud-starter-bus-amqp",
        "spring-cloud-netflix-hystrix-stream",
        "spring-cloud-starter-stream-rabbit");

    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot))
        .containsExactly(
            YML + ":1 mq is broker rabbitmq",
            YML + ":1 ~path:orders -> mq config rabbitmq",
            YML + ":1 mq is broker rabbitmq",
            YML + ":1 ~path:orders -> mq metrics rabbitmq");
  }

  @Test
  void a_binder_that_the_settings_pass_over_gives_no_broker() {
    with(
        """
        spring.rabbitmq.host: mq
        spring.cloud.stream.kafka.binder.brokers: log
        spring.cloud.stream.defaultBinder: rabbit
        """,
        "spring-cloud-starter-stream-kafka",
        "spring-cloud-starter-stream-rabbit");

    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot))
        .containsExactly(
            YML + ":1 mq is broker rabbitmq", YML + ":1 ~path:orders -> mq publish rabbitmq");
  }

  @Test
  void a_separate_client_beside_the_bus_counts_as_messaging() {
    with("spring.rabbitmq.host: mq\n", "spring-cloud-starter-bus-amqp", "spring-boot-starter-amqp");

    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot))
        .containsExactly(
            YML + ":1 mq is broker rabbitmq", YML + ":1 ~path:orders -> mq publish rabbitmq");
  }

  @Test
  void reads_bindings_of_spring_cloud_stream() {
    with(
        """
        spring.cloud.stream:
          kafka.binder.brokers: k
          bindings:
            handle-in-0.destination: orders
            notify-out-0.destination: mails
        """,
        "spring-cloud-stream-binder-kafka");

    assertThat(EvidenceLines.by(new MessagingDetector(), snapshot))
        .containsExactly(
            YML + ":2 k is broker kafka",
            YML + ":5 path:orders -> k publish kafka",
            YML + ":4 path:orders -> k consume kafka");
  }

  @Test
  void reads_registries_and_config_servers() {
    with(
        """
        eureka.client.serviceUrl.defaultZone: http://u:p@eureka-a:8761/eureka,http://eureka-b/eureka
        spring.config.import: optional:configserver:http://config:8888/
        """,
        "spring-cloud-starter-netflix-eureka-client",
        "spring-cloud-starter-config");

    assertThat(EvidenceLines.by(new DiscoveryDetector(), snapshot))
        .containsExactly(
            YML + ":1 eureka-a is discovery eureka",
            YML + ":1 eureka-b is discovery eureka",
            YML + ":1 path:orders -> eureka-a discovery eureka",
            YML + ":1 path:orders -> eureka-b discovery eureka");
    assertThat(EvidenceLines.by(new ConfigServerDetector(), snapshot))
        .containsExactly(
            YML + ":2 config is config-server spring-cloud-config",
            YML + ":2 path:orders -> config config spring-cloud-config");
  }

  @Test
  void infers_registry_and_config_server_from_dependencies_without_an_address() {
    with("a: 1\n", "spring-cloud-starter-netflix-eureka-client", "spring-cloud-starter-config");

    assertThat(EvidenceLines.by(new DiscoveryDetector(), snapshot))
        .containsExactly("orders/pom.xml:1 ~path:orders -> tech:eureka discovery eureka");
    assertThat(EvidenceLines.by(new ConfigServerDetector(), snapshot))
        .containsExactly(
            "orders/pom.xml:1 ~path:orders -> tech:spring-cloud-config config spring-cloud-config");
  }

  @Test
  void ignores_a_disabled_registry() {
    with(
        """
        eureka.client: {register-with-eureka: false, fetch-registry: false}
        eureka.client.service-url.defaultZone: http://eureka/eureka
        """,
        "spring-cloud-starter-netflix-eureka-server");

    assertThat(EvidenceLines.by(new DiscoveryDetector(), snapshot)).isEmpty();
  }

  @Test
  void names_the_repository_of_a_config_server() {
    with("spring.cloud.config.server.git.uri: https://github.com/shop/config.git\n");

    assertThat(EvidenceLines.by(new ConfigServerDetector(), snapshot))
        .containsExactly(
            YML + ":1 github.com/shop/config is config-repository -",
            YML + ":1 github.com/shop/config also github-repository",
            YML + ":1 path:orders -> github.com/shop/config config git");
  }

  @Test
  void reads_routes_of_both_gateways() {
    with(
        """
        zuul.routes:
          a: {path: /a/**, serviceId: service-a, stripPrefix: false, sensitiveHeaders: ""}
          b: {path: /b/**, url: "http://service-b:8080"}
          c: /c/**
          d: {path: /d/**, url: "forward:/d"}
        spring.cloud.gateway.routes:
          - {id: e, uri: "lb://service-e"}
          - {id: f, uri: "http://localhost:1"}
        """,
        "zuul");

    assertThat(EvidenceLines.by(new GatewayRouteDetector(), snapshot))
        .containsExactly(
            YML + ":2 path:orders -> service-a route http",
            YML + ":2 /a/** enters service-a through [path:orders]",
            YML + ":3 path:orders -> service-b route http",
            YML + ":3 /b/** enters service-b through [path:orders]",
            YML + ":4 path:orders -> c route http",
            YML + ":4 /c/** enters c through [path:orders]",
            YML + ":7 path:orders -> service-e route http");
  }

  @Test
  void reads_traces_mails_tokens_and_calls_to_known_components() {
    with("""
    spring:
      zipkin.base-url: http://zipkin:9411
      mail.host: smtp.example.org
      security.oauth2.resourceserver.jwt.issuer-uri: http://auth:9000/realms/shop
    payment.url: http://payment:8080/pay
    own.url: http://orders:8080
    orders.base-url: http://payment:8080/orders
    docs.url: http://example.org
    """)
        .module("payment", "a: 1\n");

    assertThat(EvidenceLines.by(new SupportingServiceDetector(), snapshot))
        .containsExactly(
            YML + ":2 path:orders -> zipkin trace zipkin",
            YML + ":3 path:orders -> smtp.example.org mail smtp",
            YML + ":3 smtp.example.org is mail -",
            YML + ":3 smtp.example.org also mail-server",
            YML + ":4 path:orders -> auth auth keycloak",
            YML + ":5 path:orders -> payment call http");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rabbit", "RABBIT", "rabbitmq"})
  void traces_go_through_the_broker_of_the_configured_sender_type(String type) {
    with("spring.zipkin.sender.type: " + type + "\n", "spring-cloud-starter-zipkin");

    assertThat(EvidenceLines.by(new SupportingServiceDetector(), snapshot))
        .containsExactly(YML + ":1 path:orders -> tech:rabbitmq trace rabbitmq");
  }

  @Test
  void treats_the_docker_machine_address_as_localhost() {
    with("bills.url: http://192.168.99.100:8090/\n").module("bills", "server.port: 8090\n");

    assertThat(EvidenceLines.by(new SupportingServiceDetector(), snapshot))
        .containsExactly(YML + ":1 path:orders -> path:bills call http");
  }

  @Test
  void uses_the_registry_that_matches_the_client_library() {
    with(
        """
        eureka.client.service-url.defaultZone: http://eureka/eureka
        spring.cloud.consul.host: agent
        """,
        "spring-cloud-consul-discovery");
    snapshot.with(
        "orders/src/main/java/Orders.java",
        "@SpringBootApplication @EnableDiscoveryClient class Orders {}");

    assertThat(EvidenceLines.by(new DiscoveryDetector(), snapshot))
        .contains(YML + ":2 path:orders -> agent discovery consul")
        .noneMatch(line -> line.contains("eureka"));
  }
}
