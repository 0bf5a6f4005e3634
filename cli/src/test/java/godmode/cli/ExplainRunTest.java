package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainRunTest {
  @TempDir private Path folder;

  @BeforeEach
  void create_a_repository() throws IOException {
    new Repository(folder)
        .with(
            "compose.yaml",
            """
            name: shop
            services:
              web:
                image: acme/web:1
                environment: {DATABASE_URL: "postgresql://db:5432/app"}
              db: {image: "postgres:17"}
              kept: {image: "postgres:17", volumes: ["pg:/var/lib/postgresql/data"]}
            """);
  }

  private Repository.Run explained(String rule, String on) {
    return Repository.run("explain", rule, "--on", on, folder.toString());
  }

  @Test
  void it_says_why_a_rule_fired_and_why_not() {
    assertThat(explained("volatile-store", "db").out())
        .startsWith("volatile-store on db, in default: warning\n  db (PostgreSQL) loses its data")
        .contains("  compose.yaml:6  storage = container  (compose-storage)\n");
    assertThat(explained("volatile-store", "kept").out())
        .startsWith("volatile-store on kept, in default: did not fire, because ")
        .contains("storage = node");
  }

  @Test
  void an_unknown_component_is_rejected_with_a_list_of_the_checked_components() {
    Repository.Run absent = explained("volatile-store", "cache");

    assertThat(absent.code()).isEqualTo(2);
    assertThat(absent.err())
        .isEqualTo(
            "godmode: volatile-store did not check 'cache' in this repository; it checked db,"
                + " kept, web\n");
    assertThat(Repository.run("explain", "volatile-store", "x").err())
        .contains("a path needs --on");
  }
}
