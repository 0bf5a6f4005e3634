package godmode.detectors.app.spring;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestRetriesDetectorTest {
  private static List<String> said(String artifact, String settings) {
    return said(artifact, settings, "class App {}");
  }

  private static List<String> said(String artifact, String settings, String code) {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "gateway/pom.xml",
                "<project><artifactId>gateway</artifactId><dependencies><dependency>"
                    + "<groupId>org.springframework.cloud</groupId><artifactId>"
                    + artifact
                    + "</artifactId></dependency></dependencies></project>")
            .with("gateway/Dockerfile", "FROM scratch\n")
            .with("gateway/src/main/java/App.java", code)
            .with("gateway/src/main/resources/application.yml", settings);
    return EvidenceLines.by(new RequestRetriesDetector(), snapshot).stream()
        .map(line -> line.replaceAll(".*(application.yml:\\d+) .* retried-methods=", "$1 "))
        .toList();
  }

  @Test
  void a_retry_filter_retries_the_listed_methods() {
    assertThat(
            said(
                "spring-cloud-starter-gateway",
                """
                spring.cloud.gateway.server.webflux.default-filters:
                  - name: Retry
                    args:
                      methods: [GET, POST]
                """))
        .containsExactly("application.yml:4 GET,POST");
  }

  @Test
  void a_one_line_retry_filter_retries_the_listed_methods() {
    assertThat(
            said(
                "spring-cloud-starter-gateway",
                """
                spring.cloud.gateway.routes:
                  - id: orders
                    uri: lb://orders
                    filters:
                      - Retry=3,INTERNAL_SERVER_ERROR,POST
                """))
        .containsExactly("application.yml:5 POST");
  }

  @Test
  void a_retry_filter_defaults_to_get_and_other_filters_retry_nothing() {
    assertThat(
            said(
                "spring-cloud-starter-gateway",
                """
                spring.cloud.gateway.default-filters:
                  - name: Retry
                    args: {retries: 3}
                  - name: CircuitBreaker
                    args: {methods: POST}
                """))
        .isEmpty();
  }

  @Test
  void a_load_balancer_can_retry_all_methods() {
    assertThat(said("spring-cloud-starter-ribbon", "orders.ribbon.OkToRetryOnAllOperations: true"))
        .containsExactly("application.yml:1 GET,POST");
    assertThat(
            said(
                "spring-cloud-starter-loadbalancer",
                "spring.cloud.loadbalancer.retry.retry-on-all-operations: false"))
        .isEmpty();
  }

  @Test
  void a_load_balancer_retries_no_writes_if_the_code_sends_none() {
    String setting = "ribbon.OkToRetryOnAllOperations: true";
    String client =
        "class App { RestTemplate rest; void a() { rest.%s(\"http://stock/items\", I.class); } }";
    String feign =
        "@FeignClient(\"stock\") interface App { @GetMapping(\"/\") int a(); %s(\"/\") int b(); }";

    assertThat(said("spring-cloud-starter-ribbon", setting, client.formatted("getForObject")))
        .isEmpty();
    assertThat(said("spring-cloud-starter-ribbon", setting, client.formatted("postForObject")))
        .containsExactly("application.yml:1 GET,POST");
    assertThat(said("spring-cloud-starter-zuul", setting, client.formatted("getForObject")))
        .containsExactly("application.yml:1 GET,POST");
    assertThat(said("spring-cloud-openfeign", setting, feign.formatted("@GetMapping"))).isEmpty();
    assertThat(said("spring-cloud-openfeign", setting, feign.formatted("@PostMapping")))
        .containsExactly("application.yml:1 GET,POST");
  }

  @Test
  void a_filter_in_an_undeployed_profile_is_attributed_to_the_gateway_itself() {
    String filter =
        """
        spring.cloud.gateway.default-filters:
          - name: Retry
            args: {methods: "GET,POST"}
        """;
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with(
                "gateway/pom.xml",
                "<project><artifactId>gateway</artifactId><dependencies><dependency>"
                    + "<groupId>org.springframework.cloud</groupId><artifactId>"
                    + "spring-cloud-starter-gateway</artifactId></dependency></dependencies></project>")
            .with("gateway/Dockerfile", "FROM scratch\n")
            .with("gateway/src/main/resources/application.yml", "server.port: 80\n")
            .with("gateway/src/main/resources/application-eu.yml", filter)
            .with("gateway/src/main/resources/application-test.yml", filter)
            .with("gateway/src/main/resources/application-us.yml", filter);

    assertThat(EvidenceLines.by(new RequestRetriesDetector(), snapshot))
        .singleElement()
        .asString()
        .startsWith("gateway/src/main/resources/application-eu.yml:3 ")
        .doesNotContain(" [eu]");
  }
}
