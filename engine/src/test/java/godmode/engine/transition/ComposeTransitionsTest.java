package godmode.engine.transition;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Compose service keeps its data exactly if it keeps its volume or folder. */
class ComposeTransitionsTest {
  private static final String FILE = "stack/compose.yaml";

  @TempDir private Path folder;

  private List<String> describe(Map<String, String> before, Map<String, String> after) {
    return new TwoRevisions(folder).describe(before, after);
  }

  private static String database(String source) {
    return "services:\n  db: {image: 'postgres:16', volumes: ['%s:/var/lib/postgresql/data']}\n"
        .formatted(source);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          data     | pg        |                                     | starts-empty: db starts empty on the volume pg; its data stays in the volume data
          data     | pg        | volumes: {pg: {name: stack_data}}   |
          data     | data      | volumes: {data: {name: stack_data}} |
          data     | data      | volumes: {data: {name: orders}}     | starts-empty: db starts empty on the volume orders; its data stays in the volume data
          data     | data      | name: stack                         |
          data     | data      | name: shop                          | starts-empty: changing the project name from stack to shop replaces the volume data with an empty one
          data     | ./pg      |                                     | starts-empty: db starts empty on the folder stack/pg; its data stays in the volume data
          ./pg     | ./a/../pg/ |                                    |
          ./pg     | ${PG:-./pg} |                                   |
          ./pg     | ./data/pg |                                     | starts-empty: db starts empty on the folder stack/data/pg; its data stays in the folder stack/pg
          data     | pg        | volumes: {pg: {external: true}}     | not judged: it moves from the volume data to the volume pg, whose contents the files do not show; check that the data is there
          """)
  void judges_a_change_of_the_mount_source(
      String before, String after, String more, String expected) {
    assertThat(
            describe(
                Map.of(FILE, database(before)),
                Map.of(FILE, database(after) + (more == null ? "" : more))))
        .isEqualTo(expected == null ? List.of() : List.of(expected));
  }

  @Test
  void a_file_in_another_folder_is_another_project() {
    assertThat(
            describe(Map.of(FILE, database("data")), Map.of("ops/compose.yaml", database("data"))))
        .containsExactly(
            "starts-empty: changing the project name from stack to ops replaces the volume data"
                + " with an empty one");
  }

  @Test
  void the_project_at_the_root_is_named_after_an_unknown_folder() {
    assertThat(
            describe(
                Map.of("compose.yaml", database("data")),
                Map.of("compose.yaml", "name: shop\n" + database("data"))))
        .singleElement()
        .asString()
        .startsWith("not judged: setting the project name to shop may replace the volume data;");
  }

  @Test
  void a_renamed_service_or_file_keeps_its_volume() {
    assertThat(
            describe(
                Map.of("stack/docker-compose.yml", database("data")),
                Map.of(FILE, database("data").replace("db:", "orders:"))))
        .isEmpty();
  }

  @Test
  void a_service_that_is_renamed_with_its_volume_starts_empty() {
    assertThat(
            describe(
                Map.of(FILE, database("data")),
                Map.of(FILE, database("orders").replace("db:", "orders:"))))
        .containsExactly(
            "starts-empty: orders starts empty on the volume orders; its data stays in the volume"
                + " data");
  }

  @Test
  void a_removed_mount_leaves_the_data_behind() {
    assertThat(
            describe(
                Map.of(FILE, database("data")),
                Map.of(FILE, "services:\n  db: {image: 'postgres:16'}\n")))
        .containsExactly("starts-empty: db starts empty; its data stays in the volume data");
  }

  @Test
  void another_product_on_the_same_volume_is_not_judged() {
    String mysql =
        database("data").replace("postgres:16", "mysql:8.4").replace("postgresql/data", "mysql");
    assertThat(describe(Map.of(FILE, database("data")), Map.of(FILE, mysql)))
        .containsExactly(
            "not judged: another product takes over the volume data, and may not read or may overwrite its files; check how the data gets there");
  }

  @Test
  void the_login_of_a_share_is_neither_compared_nor_shown() {
    String share = database("data") + "volumes: {data: {driver_opts: {device: '//ops:%s@nas/%s'}}}";
    Map<String, String> before = Map.of(FILE, share.formatted("first-word", "pg"));

    assertThat(describe(before, Map.of(FILE, share.formatted("other-word", "pg")))).isEmpty();
    assertThat(describe(before, Map.of(FILE, share.formatted("first-word", "db"))))
        .singleElement()
        .asString()
        .contains("//nas/db")
        .doesNotContain("first-word");
  }

  @Test
  void a_removed_service_keeps_its_volume_and_is_not_dangerous() {
    assertThat(
            describe(
                Map.of(FILE, database("data")), Map.of(FILE, "services:\n  web: {image: nginx}\n")))
        .singleElement()
        .asString()
        .startsWith("not judged: it is removed, and nothing uses its data");
  }

  @Test
  void a_file_that_no_longer_parses_gives_no_transition() {
    assertThat(describe(Map.of(FILE, database("data")), Map.of(FILE, database("data") + "  - [")))
        .isEmpty();
  }

  @Test
  void a_server_that_writes_nothing_to_disk_has_nothing_to_lose() {
    String cache =
        "services:\n  cache: {image: 'redis:7', command: [redis-server, --save, ''], volumes: ['%s:/data']}\n";
    assertThat(describe(Map.of(FILE, cache.formatted("a1")), Map.of(FILE, cache.formatted("b1"))))
        .isEmpty();
  }
}
