package godmode.detectors.app.modules;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import godmode.formats.build.Dependency;
import godmode.formats.compose.ComposeProject;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ModulesTest {
  private static final String MAIN = "/src/main/java/shop/Application.java";
  private static final String APPLICATION = "@SpringBootApplication\nclass Application {}\n";
  private static final String BOOT = "apply plugin: 'org.springframework.boot'\n";
  private static final String RUN = "ENTRYPOINT java -jar /app.jar\n";

  private final MemorySnapshot snapshot = new MemorySnapshot();

  private List<String> startable() {
    return Modules.of(ParsedRepository.of(snapshot)).startable().stream()
        .map(Module::folder)
        .toList();
  }

  private static String uses(String... projects) {
    StringBuilder out = new StringBuilder("dependencies {\n");
    for (String project : projects) {
      out.append("  implementation project(':").append(project).append("')\n");
    }
    return out.append("}\n").toString();
  }

  private static String pom(String artifact, String dependency) {
    return """
        <project><artifactId>%s</artifactId>
          <dependencies><dependency><groupId>shop</groupId><artifactId>%s</artifactId></dependency>
          </dependencies>
          <build><plugins><plugin><groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-maven-plugin</artifactId></plugin></plugins></build>
        </project>
        """
        .formatted(artifact, dependency);
  }

  @Test
  void assigns_gradle_libraries_to_the_application_that_uses_them() {
    snapshot
        .with("settings.gradle", "include 'app', 'core', 'store'\n")
        .with("app/build.gradle", BOOT + uses("core"))
        .with("app" + MAIN, APPLICATION)
        .with("core/build.gradle", BOOT + uses("store"))
        .with("store/build.gradle", BOOT + "dependencies { api 'org.postgresql:postgresql:42' }\n");

    Modules modules = Modules.of(ParsedRepository.of(snapshot));
    Module app = modules.in("app").orElseThrow();

    assertThat(modules.startable()).containsExactly(app);
    assertThat(modules.librariesOf(app))
        .extracting(Module::folder)
        .containsExactly("core", "store");
    assertThat(app.dependency(Pattern.compile("org\\.postgresql:.*")).map(Dependency::at))
        .hasToString("Optional[store/build.gradle:2]");
  }

  @Test
  void assigns_maven_libraries_to_the_application_that_uses_them() {
    snapshot
        .with("app/pom.xml", pom("app", "core"))
        .with("app" + MAIN, APPLICATION)
        .with("core/pom.xml", pom("core", "store"))
        .with("store/pom.xml", pom("store", "driver"));

    Modules modules = Modules.of(ParsedRepository.of(snapshot));
    Module app = modules.in("app").orElseThrow();

    assertThat(modules.startable()).containsExactly(app);
    assertThat(modules.librariesOf(app))
        .extracting(Module::folder)
        .containsExactly("core", "store");
    assertThat(app.dependsOn(Pattern.compile("shop:driver"))).isTrue();
  }

  @Test
  void keeps_a_service_that_another_service_depends_on() {
    snapshot
        .with("settings.gradle", "include 'orders', 'bills', 'stock'\n")
        .with("orders/build.gradle", BOOT + uses("bills", "stock"))
        .with("orders" + MAIN, APPLICATION)
        .with("bills/build.gradle", BOOT)
        .with("bills" + MAIN, APPLICATION)
        .with("stock/build.gradle", BOOT)
        .with("stock/Dockerfile", "FROM scratch\n");

    assertThat(startable()).containsExactly("bills", "orders", "stock");
  }

  @Test
  void finds_an_application_class_in_groovy() {
    snapshot
        .with("app/build.gradle", "apply plugin: 'groovy'\n")
        .with("app/src/main/groovy/shop/Application.groovy", APPLICATION);

    assertThat(startable()).containsExactly("app");
  }

  @Test
  void a_module_with_only_a_boot_plugin_is_startable_unless_an_application_includes_it() {
    snapshot
        .with("settings.gradle", "include 'app', 'other'\n")
        .with("app/build.gradle", BOOT + uses("other"))
        .with("other/build.gradle", BOOT);

    assertThat(startable()).containsExactly("app", "other");
  }

  @Test
  void a_module_run_by_a_dockerfile_in_another_folder_is_startable() {
    snapshot
        .with("settings.gradle", "include 'app', 'web', 'theme'\n")
        .with("app/build.gradle", uses("theme"))
        .with("web/build.gradle", "")
        .with("theme/build.gradle", "")
        .with("Dockerfile", "FROM jre\nCOPY app/build/libs/app-*.jar /app.jar\n" + RUN)
        .with(
            "docker/Dockerfile.web",
            "FROM jre\nCOPY web/build/install/web /opt/web\nCMD [\"/opt/web/bin/web\"]\n")
        .with(
            "docker/login/Dockerfile",
            "FROM keycloak\nCOPY theme/build/libs/theme.jar /providers/\nCMD [\"start\"]\n");

    assertThat(startable()).containsExactly("app", "web");
  }

  private List<String> built(String compose) {
    snapshot.with("compose.yaml", compose);
    ParsedRepository repository = ParsedRepository.of(snapshot);
    Modules modules = Modules.of(repository);
    return repository.of(ComposeProject.class).get(0).services().stream()
        .map(
            service ->
                service.name()
                    + " "
                    + service.build().flatMap(modules::builtInto).map(Module::folder).orElse("-"))
        .toList();
  }

  @Test
  void finds_the_module_that_an_image_copies() {
    snapshot
        .with("pom.xml", "<project><packaging>pom</packaging><artifactId>x</artifactId></project>")
        .with("orders/pom.xml", pom("orders", "x"))
        .with("bills/pom.xml", pom("bills", "x"))
        .with("stock/pom.xml", pom("stock", "x"))
        .with("Dockerfile", "FROM jre\nARG MODULE\nCOPY ${MODULE}/target/*.jar /app.jar\n" + RUN)
        .with(
            "docker/stock.Dockerfile",
            "FROM jre\nCOPY --from=build /src/stock/target/stock.jar /app.jar\n" + RUN)
        .with("both.Dockerfile", "FROM jre\nCOPY orders/target/a.jar bills/target/b.jar /\n" + RUN);

    assertThat(
            built(
                """
                services:
                  a: {build: {context: ., args: {MODULE: orders}}}
                  b: {build: {context: ., args: {MODULE: bills}}}
                  c: {build: {context: ., dockerfile: docker/stock.Dockerfile}}
                  d: {build: {context: ., dockerfile: both.Dockerfile}}
                  e: {build: ./stock}
                """))
        .containsExactly("a orders", "b bills", "c stock", "d -", "e stock");
  }

  @Test
  void a_folder_in_a_build_stage_is_not_mistaken_for_a_module_of_the_same_name() {
    snapshot
        .with("pom.xml", pom("shop", "x"))
        .with("app/pom.xml", pom("app", "x"))
        .with("Dockerfile", "FROM jre\nCOPY --from=build /usr/src/app/target/*.jar /\n" + RUN);

    assertThat(built("services: {shop: {build: .}}")).containsExactly("shop ");
  }

  @Test
  void a_third_party_library_is_not_mistaken_for_a_module_of_the_same_name() {
    String own = "<project><groupId>%s</groupId><artifactId>core</artifactId></project>";
    snapshot
        .with("app/pom.xml", pom("app", "core"))
        .with("app" + MAIN, APPLICATION)
        .with("core/pom.xml", own.formatted("shop"));
    assertThat(libraries("app")).containsExactly("core");
    snapshot.with("core/pom.xml", own.formatted("bank"));
    assertThat(libraries("app")).isEmpty();
  }

  private List<String> libraries(String folder) {
    Modules modules = Modules.of(ParsedRepository.of(snapshot));
    return modules.librariesOf(modules.in(folder).orElseThrow()).stream()
        .map(Module::folder)
        .toList();
  }
}
