package godmode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.eclipse.jgit.api.Git;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The Markdown report says whether a change is worth a comment. */
class CommentRunTest {
  private static final String NOTHING_TO_SAY = "<!-- godmode: nothing to say -->\n";
  private static final String COMPOSE =
      """
      name: shop
      services:
        web: {image: 'acme/web:1.0', restart: always}
        db:
          image: postgres:16.4
          restart: always
          volumes: ['rows:/var/lib/postgresql/data']
      volumes: {rows: {}}
      """;
  private static final String CHART =
      """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: dashboard}
      spec:
        chart:
          spec: {chart: dashboard, version: 1.0.0, sourceRef: {kind: HelmRepository, name: acme}}
      """;
  private static final String DISK =
      """
      resource "aws_db_instance" "orders" {
        engine     = "postgres"
        multi_az   = true
        backup_retention_period = 7
      }
      """;

  @TempDir private Path folder;

  private String comment(String file, String before, String after) throws Exception {
    Repository shop =
        new Repository(folder)
            .with("compose.yaml", COMPOSE)
            .with("old/compose.yaml", "services: [")
            .with(file, before);
    try (Git git = Git.init().setDirectory(folder.toFile()).call()) {
      SinceRunTest.commit(git, "first");
    }
    return shop.with(file, after).validate("--since", "HEAD", "--format", "markdown").out();
  }

  static Stream<Arguments> ordinaryChanges() {
    return Stream.of(
        arguments("compose.yaml", COMPOSE, COMPOSE.replace("web:1.0", "web:1.1")),
        arguments("compose.yaml", COMPOSE, COMPOSE.replace("16.4", "16.5")),
        arguments(
            "compose.yaml",
            COMPOSE,
            COMPOSE.replace("  db:", "  mail: {image: acme/mail, restart: always}\n  db:")),
        arguments("main.tf", DISK.replace("true", "false"), DISK),
        arguments("release.yaml", CHART, CHART.replace("1.0.0", "1.0.1")),
        arguments("release.yaml", "", CHART),
        arguments("old/compose.yaml", "services: [", "services: {"));
  }

  @ParameterizedTest
  @MethodSource("ordinaryChanges")
  void an_ordinary_change_needs_no_comment(String file, String before, String after)
      throws Exception {
    assertThat(comment(file, before, after)).startsWith("<!-- godmode ").endsWith(NOTHING_TO_SAY);
  }

  static Stream<Arguments> notableChanges() {
    String accepted = "17.2 # godmode:accept dangerous-change because the dump is restored";
    return Stream.of(
        arguments("compose.yaml", COMPOSE, COMPOSE.replace("16.4", "17.2")),
        arguments("compose.yaml", COMPOSE, COMPOSE.replace("16.4", accepted)),
        arguments("main.tf", DISK, DISK.replace("true", "false")),
        arguments("main.tf", "", "resource \"aws_vpc\" \"main\" { = }"),
        arguments("release.yaml", CHART, CHART + "  values: [\n"));
  }

  @ParameterizedTest
  @MethodSource("notableChanges")
  void a_danger_a_regression_or_a_broken_file_is_worth_a_comment(
      String file, String before, String after) throws Exception {
    assertThat(comment(file, before, after))
        .startsWith("<!-- godmode ")
        .doesNotContain(NOTHING_TO_SAY);
  }

  @Test
  void unread_files_that_the_change_does_not_touch_are_not_mentioned() throws Exception {
    assertThat(comment("release.yaml", CHART, CHART + "  values: [\n"))
        .contains("release.yaml", "1 part not checked")
        .doesNotContain("old/compose.yaml");
  }
}
