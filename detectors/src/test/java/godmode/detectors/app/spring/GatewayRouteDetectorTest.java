package godmode.detectors.app.spring;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatewayRouteDetectorTest {
  private static final String ZUUL = "gateway/src/main/java/App.java:1 ~path:gateway -> ";
  private static final String SETTINGS = "gateway/src/main/resources/application.properties";

  private final MemorySnapshot snapshot = new MemorySnapshot();

  private void module(String name, String settings, String code, String... artifacts) {
    StringBuilder pom = new StringBuilder("<project><artifactId>" + name + "</artifactId>");
    pom.append("<dependencies>");
    for (String artifact : artifacts) {
      pom.append("<dependency><groupId>org.springframework.cloud</groupId><artifactId>")
          .append(artifact)
          .append("</artifactId></dependency>");
    }
    snapshot
        .with(name + "/pom.xml", pom + "</dependencies></project>")
        .with(name + "/Dockerfile", "FROM scratch\n")
        .with(name + "/src/main/resources/application.properties", settings)
        .with(name + "/src/main/java/App.java", code);
  }

  private void system() {
    module(
        "orders", "server.port=8081", "class App {}", "spring-cloud-starter-netflix-eureka-client");
    module(
        "config",
        "server.port=8888",
        "@EnableConfigServer class App {}",
        "spring-cloud-starter-eureka");
    module("stray", "server.port=8083", "class App {}", "spring-boot-starter-web");
  }

  private List<String> said() {
    return EvidenceLines.by(new GatewayRouteDetector(), snapshot);
  }

  @Test
  void a_gateway_without_routes_forwards_to_the_services_in_its_registry() {
    system();
    module("gateway", "a=1", "@EnableZuulProxy class App {}", "spring-cloud-starter-eureka");

    assertThat(said()).containsExactly(ZUUL + "path:orders route http");
  }

  @Test
  void a_gateway_does_not_forward_to_ignored_or_unrouted_services() {
    system();
    module(
        "gateway",
        "zuul.ignoredServices=*",
        "@EnableZuulProxy class App {}",
        "spring-cloud-starter-eureka");
    assertThat(said()).isEmpty();

    module(
        "gateway",
        "zuul.routes.stray.url=http://localhost:8083",
        "@EnableZuulProxy class App {}",
        "spring-cloud-starter-zuul",
        "spring-cloud-starter-eureka");
    assertThat(said())
        .containsExactly(
            SETTINGS + ":1 path:gateway -> path:stray route http",
            SETTINGS + ":1 /stray/** enters path:stray through [path:gateway]");
  }

  @Test
  void routes_are_unknown_if_the_gateway_uses_a_config_server() {
    system();
    module(
        "gateway",
        "a=1",
        "@EnableZuulProxy class App {}",
        "spring-cloud-starter-eureka",
        "spring-cloud-starter-config");

    assertThat(said()).isEmpty();
  }

  @Test
  void default_routes_are_not_assumed_if_there_are_several_gateways() {
    system();
    module("gateway", "a=1", "@EnableZuulProxy class App {}", "spring-cloud-starter-eureka");
    module("other", "a=1", "@EnableZuulProxy class App {}", "spring-cloud-starter-eureka");

    assertThat(said()).isEmpty();
  }

  @Test
  void spring_cloud_gateway_forwards_to_all_services_only_if_configured() {
    system();
    module(
        "gateway",
        "a=1",
        "class App {}",
        "spring-cloud-starter-gateway",
        "spring-cloud-starter-netflix-eureka-client");
    assertThat(said()).isEmpty();

    module(
        "gateway",
        "spring.cloud.gateway.discovery.locator.enabled=true",
        "class App {}",
        "spring-cloud-starter-gateway",
        "spring-cloud-starter-netflix-eureka-client");
    assertThat(said()).containsExactly(SETTINGS + ":1 ~path:gateway -> path:orders route http");
  }
}
