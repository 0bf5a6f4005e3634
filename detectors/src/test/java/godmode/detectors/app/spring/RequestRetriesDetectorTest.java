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
  void a_filter_repeats_the_methods_that_it_names() {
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
  void a_filter_in_one_line_does_too() {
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
  void a_filter_that_names_none_repeats_get_and_another_filter_repeats_nothing() {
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
  void a_balancer_may_repeat_everything() {
    assertThat(said("spring-cloud-starter-ribbon", "orders.ribbon.OkToRetryOnAllOperations: true"))
        .containsExactly("application.yml:1 GET,POST");
    assertThat(
            said(
                "spring-cloud-starter-loadbalancer",
                "spring.cloud.loadbalancer.retry.retry-on-all-operations: false"))
        .isEmpty();
  }

  @Test
  void a_balancer_repeats_no_write_that_nobody_sends() {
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
  void a_filter_of_a_profile_that_nothing_deploys_is_told_of_the_gateway() {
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
