package godmode.detectors.app.modules;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.app.spring.EvidenceLines;
import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModulesDetectorTest {
  private static final String MAIN = "/src/main/java/shop/Application.java";

  private final MemorySnapshot snapshot = new MemorySnapshot();

  private List<String> said() {
    return EvidenceLines.by(new ModulesDetector(), snapshot);
  }

  private static String pom(String artifact, String more) {
    return "<project><artifactId>" + artifact + "</artifactId>" + more + "</project>";
  }

  private static String dependency(String group, String artifact) {
    return "<dependencies><dependency><groupId>"
        + group
        + "</groupId><artifactId>"
        + artifact
        + "</artifactId></dependency></dependencies>";
  }

  @Test
  void detects_and_names_modules_with_an_application_class() {
    snapshot
        .with("pom.xml", pom("shop", "<packaging>pom</packaging>"))
        .with("common/pom.xml", pom("common", ""))
        .with(
            "orders/pom.xml",
            pom("shop-orders", dependency("org.springframework.boot", "spring-boot-starter-web")))
        .with("orders" + MAIN, "package shop;\n\n@SpringBootApplication\nclass Application {}\n")
        .with(
            "orders/src/main/resources/application.yml",
            "spring.application.name: order-service\n");

    assertThat(said())
        .containsExactly(
            "orders/src/main/java/shop/Application.java:3 path:orders is service spring-boot",
            "orders/src/main/resources/application.yml:1 path:orders = order-service",
            "orders/pom.xml:1 path:orders = shop-orders",
            "orders/src/main/java/shop/Application.java:3 path:orders = orders");
  }

  private List<String> containersJoined(String services) {
    for (String module : List.of("orders:8300", "ui:8080")) {
      String[] parts = module.split(":", -1);
      snapshot
          .with(parts[0] + "/pom.xml", pom(parts[0], ""))
          .with(parts[0] + MAIN, "@SpringBootApplication\nclass Application {}\n")
          .with(parts[0] + "/src/main/resources/application.yml", "server.port: " + parts[1]);
    }
    snapshot.with("compose.yaml", "services:\n" + services.indent(2));
    return said().stream()
        .filter(it -> it.endsWith("-box"))
        .map(it -> it.substring(it.indexOf("path:")))
        .toList();
  }

  @Test
  void a_container_with_the_name_and_the_port_of_a_module_runs_it() {
    assertThat(
            containersJoined(
                """
                a-box: {image: 'acme/orders-shop-boot:1', ports: ['80:8300']}
                ui-box: {image: 'acme/front:1', ports: ['8080:8080']}
                orders-db-box: {image: 'postgres:17', ports: ['5432:5432']}
                """))
        .containsExactly("path:orders = a-box", "path:ui = ui-box");
  }

  @Test
  void an_ambiguous_or_common_port_does_not_link_a_container_to_a_module() {
    assertThat(
            containersJoined(
                """
                a-box: {image: 'acme/orders-old:1', ports: ['1:8300']}
                b-box: {image: 'acme/orders-new:1', ports: ['2:8300']}
                c-box: {image: 'provectuslabs/kafka-ui', ports: ['8080:8080']}
                """))
        .isEmpty();
  }

  @Test
  void ignores_libraries_parents_tests_and_commented_annotations() {
    snapshot
        .with(
            "lib/pom.xml",
            pom("lib", dependency("org.springframework.boot", "spring-boot-starter")))
        .with(
            "lib" + MAIN, "/*\n@SpringBootApplication\n*/\n// @SpringBootApplication\nclass A {}\n")
        .with("e2e-tests/pom.xml", pom("e2e-tests", "<packaging>war</packaging>"))
        .with("app/pom.xml", pom("app", ""))
        .with("app/src/test/java/A.java", "@SpringBootApplication\nclass A {}\n");

    assertThat(said()).isEmpty();
  }

  @Test
  void a_module_that_several_applications_depend_on_is_a_library() {
    snapshot
        .with("base/pom.xml", pom("base", ""))
        .with("base" + MAIN, "@SpringBootApplication\nclass Base {}\n")
        .with("orders/pom.xml", pom("orders", dependency("shop", "base")))
        .with("orders" + MAIN, "@SpringBootApplication\nclass Orders {}\n")
        .with("bills/pom.xml", pom("bills", dependency("shop", "base")))
        .with("bills" + MAIN, "@SpringBootApplication\nclass Bills {}\n");

    assertThat(said()).isNotEmpty().noneMatch(line -> line.contains("path:base"));
  }

  @Test
  void a_module_with_a_database_and_a_gateway_annotation_is_a_service() {
    snapshot
        .with(
            "films/pom.xml",
            pom("films", dependency("org.springframework.boot", "spring-boot-starter-data-jpa")))
        .with("films" + MAIN, "@SpringBootApplication\n@EnableZuulProxy\nclass A {}\n");

    assertThat(said()).contains("films" + MAIN + ":1 path:films is service spring-boot");
  }

  @Test
  void detects_a_server_by_its_annotation() {
    snapshot
        .with(
            "registry/pom.xml",
            pom("registry", dependency("org.springframework.cloud", "x-eureka-server")))
        .with("registry" + MAIN, "@SpringBootApplication\n@EnableEurekaServer\nclass A {}\n");

    assertThat(said())
        .startsWith(
            "registry/src/main/java/shop/Application.java:1 path:registry is - -",
            "registry/src/main/java/shop/Application.java:2 path:registry is discovery eureka");
  }

  @Test
  void infers_a_gateway_from_its_dependency_and_no_registry_without_its_annotation() {
    snapshot
        .with(
            "edge/pom.xml",
            pom("edge", dependency("org.springframework.cloud", "spring-cloud-starter-gateway")))
        .with("edge" + MAIN, "@SpringBootApplication\nclass A {}\n")
        .with("odd/pom.xml", pom("odd", dependency("x", "spring-cloud-config-server")))
        .with("odd" + MAIN, "@SpringBootApplication\nclass A {}\n");

    assertThat(said())
        .contains("edge/pom.xml:1 ~path:edge is gateway spring-cloud-gateway")
        .noneMatch(line -> line.contains("path:odd is config"));
  }

  @Test
  void a_gateway_library_without_routes_does_not_make_a_gateway() {
    String gateway = dependency("org.springframework.cloud", "spring-cloud-starter-gateway");
    snapshot
        .with("chat/pom.xml", pom("chat", gateway))
        .with("chat" + MAIN, "@SpringBootApplication\nclass A {}\n")
        .with("front/pom.xml", pom("front", gateway))
        .with("front" + MAIN, "@SpringBootApplication\nclass A {}\n")
        .with(
            "front/src/main/resources/application.yml",
            "spring.cloud.gateway.routes: [{id: chat, uri: 'lb://chat'}]\n");

    assertThat(said())
        .contains("front/pom.xml:1 ~path:front is gateway spring-cloud-gateway")
        .noneMatch(line -> line.contains("path:chat is gateway"));
  }

  @Test
  void the_only_application_of_a_reactor_also_gets_the_reactor_name() {
    snapshot
        .with("orders/pom.xml", pom("order-service", "<packaging>pom</packaging>"))
        .with("orders/domain/pom.xml", pom("order-domain", ""))
        .with("orders/boot/pom.xml", pom("order-boot", ""))
        .with("orders/boot/Dockerfile", "FROM scratch\n");

    assertThat(said())
        .containsExactly(
            "orders/boot/Dockerfile:1 path:orders/boot is service -",
            "orders/boot/pom.xml:1 path:orders/boot = order-boot",
            "orders/boot/Dockerfile:1 path:orders/boot = boot",
            "orders/pom.xml:1 path:orders/boot = order-service");
  }

  @Test
  void a_name_that_two_modules_share_is_linked_to_no_component() {
    snapshot
        .with("a/orders/pom.xml", pom("orders-a", ""))
        .with("a/orders/Dockerfile", "FROM scratch\n")
        .with("b/orders/pom.xml", pom("orders-b", ""))
        .with("b/orders/Dockerfile", "FROM scratch\n");

    assertThat(said())
        .containsExactly(
            "a/orders/Dockerfile:1 path:a/orders is service -",
            "a/orders/pom.xml:1 path:a/orders = orders-a",
            "a/orders/Dockerfile:1 path:a/orders also orders",
            "b/orders/Dockerfile:1 path:b/orders is service -",
            "b/orders/pom.xml:1 path:b/orders = orders-b",
            "b/orders/Dockerfile:1 path:b/orders also orders");
  }

  @Test
  void detects_other_languages_by_a_dockerfile_and_node_by_a_start_script() {
    snapshot
        .with("cart/go.mod", "module example.org/shop/cart\n")
        .with("cart/Dockerfile", "FROM scratch\n")
        .with("tool/go.mod", "module example.org/shop/tool\n")
        .with("web/package.json", "{\"name\": \"@shop/front\", \"scripts\": {\"start\": \"x\"}}\n")
        .with("package.json", "{\"scripts\": {\"start\": \"all\"}}\n");

    assertThat(said())
        .containsExactly(
            "cart/Dockerfile:1 path:cart is service -",
            "cart/go.mod:1 path:cart = cart",
            "web/package.json:1 path:web is service -",
            "web/package.json:1 path:web = front",
            "web/package.json:1 path:web = web");
  }

  @Test
  void adds_short_aliases_for_long_dotted_artifact_names() {
    snapshot
        .with("src/pom.xml", pom("org.example.shop.orders", ""))
        .with("src/Dockerfile", "FROM scratch\n");

    assertThat(said())
        .containsExactly(
            "src/Dockerfile:1 path:src is service -",
            "src/pom.xml:1 path:src = org.example.shop.orders",
            "src/pom.xml:1 path:src = shop-orders",
            "src/pom.xml:1 path:src = example-shop-orders");
  }

  @Test
  void adds_short_aliases_for_dotted_folder_names() {
    snapshot
        .with("x.shop.cart/pom.xml", pom("cart", ""))
        .with("x.shop.cart/Dockerfile", "FROM x\n");

    assertThat(said())
        .containsExactly(
            "x.shop.cart/Dockerfile:1 path:x.shop.cart is service -",
            "x.shop.cart/pom.xml:1 path:x.shop.cart = cart",
            "x.shop.cart/Dockerfile:1 path:x.shop.cart = x.shop.cart",
            "x.shop.cart/Dockerfile:1 path:x.shop.cart = shop-cart");
  }
}
