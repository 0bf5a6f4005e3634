package godmode.engine.transition;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same store comes under another name, or in another folder, image or chart. */
class RepackagingTransitionsTest {
  private static final String BITNAMI = "https://charts.bitnami.com/bitnami";

  @TempDir Path folder;

  private String effects(Map<String, String> before, Map<String, String> after) {
    List<String> lines = new TwoRevisions(folder).describe(before, after);
    return String.join(" ", lines.stream().map(it -> it.replaceFirst(":.*", "")).toList());
  }

  private static String compose(String image, String mountPath) {
    return "services: {db: {image: '%s', volumes: ['data:%s']}}\nvolumes: {data: {}}\n"
        .formatted(image, mountPath);
  }

  private static Map<String, String> release(
      String repository, String chart, String version, String values) {
    return Map.of(
        "store.yaml",
        """
        apiVersion: source.toolkit.fluxcd.io/v1
        kind: HelmRepository
        metadata: {name: charts, namespace: shop}
        spec: {url: '%s'}
        ---
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: store, namespace: shop}
        spec:
          chart: {spec: {chart: %s, version: '%s', sourceRef: {kind: HelmRepository, name: charts}}}
          values: {%s}
        """
            .formatted(repository, chart, version, values));
  }

  @ParameterizedTest
  @CsvSource({
    "compose.yaml, deploy/compose.yaml, '', starts-empty",
    "deploy/compose.yaml, compose.yaml, '', starts-empty",
    "compose.yaml, deploy/compose.yaml, 'name: shop', ''"
  })
  void a_move_to_or_from_the_root_renames_a_project_without_a_name(
      String from, String to, String name, String expected) {
    String file = compose("postgres:16", "/var/lib/postgresql/data") + name;
    assertThat(effects(Map.of(from, file), Map.of(to, file))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "centos/postgresql-12-centos7:1, centos/postgresql-13-centos7:1, does-not-start",
    "centos/postgresql-13-centos7:1, centos/postgresql-13-centos7:2, not judged",
    "registry.example.org/postgres:16-11-02, registry.example.org/postgres:17-01-15, not judged"
  })
  void the_name_of_an_image_can_show_the_version_and_a_date_does_not(
      String old, String image, String expected) {
    String path = image.startsWith("centos/") ? "/var/lib/pgsql/data" : "/var/lib/postgresql/data";
    assertThat(
            effects(
                Map.of("compose.yaml", compose(old, path)),
                Map.of("compose.yaml", compose(image, path))))
        .isEqualTo(expected);
  }

  @Test
  void the_official_image_of_elasticsearch_cannot_write_the_files_of_bitnamis() {
    String old = compose("bitnami/elasticsearch:8.17.1", "/bitnami/elasticsearch/data");
    String official =
        compose(
            "docker.elastic.co/elasticsearch/elasticsearch:8.17.1",
            "/usr/share/elasticsearch/data");
    assertThat(effects(Map.of("compose.yaml", old), Map.of("compose.yaml", official)))
        .isEqualTo("does-not-start");
    assertThat(
            effects(
                Map.of("compose.yaml", old),
                Map.of("compose.yaml", old.replace("'bitnami/", "'bitnamilegacy/"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10.9.0, 11.6.0, '', does-not-start",
    "15.5.0, 15.5.0, 'primary: {persistence: {labels: {backup: daily}}}', rejected",
    "15.5.0, 15.5.0, 'primary: {persistence: {annotations: {}}}', ''"
  })
  void a_chart_keeps_its_claim_across_layouts_and_cannot_relabel_it(
      String old, String version, String values, String expected) {
    assertThat(
            effects(
                release(BITNAMI, "postgresql", old, ""),
                release(BITNAMI, "postgresql", version, values)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"'', destroys", "'volumeClaimDeletePolicy: DeleteOnScaledownOnly,', starts-empty"})
  void the_elasticsearch_operator_deletes_the_claims_of_a_renamed_cluster_by_default(
      String policy, String expected) {
    String elastic = "https://helm.elastic.co";
    assertThat(
            effects(
                release(elastic, "eck-elasticsearch", "0.20.0", policy + " nameOverride: logs"),
                release(elastic, "eck-elasticsearch", "0.20.0", policy + " nameOverride: search")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE, does-not-start",
    "MEILI_UPGRADE_DB, not judged"
  })
  void meilisearch_ignores_the_former_name_of_its_upgrade_option(String option, String expected) {
    String file =
        "services: {index: {image: 'getmeili/meilisearch:v%s', volumes: ['./d:/meili_data'],"
            + " environment: [%s=true]}}";
    assertThat(
            effects(
                Map.of("compose.yaml", file.formatted("1.49.0", option)),
                Map.of("compose.yaml", file.formatted("1.52.0", option))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "${var.stage}-carts, ${var.stage}-baskets, destroys",
    "carts-${var.stage}, carts_${var.stage}, destroys",
    "${var.stage}-carts, ${var.prefix}-carts, not judged",
    "${var.stage}-eu-carts, ${var.prefix}-carts, not judged",
    "${var.stage}-carts, ${var.stage}-carts, ''"
  })
  void a_name_with_an_unknown_part_changes_if_its_known_prefix_or_suffix_does(
      String old, String name, String expected) {
    String queue =
        """
        variable "stage" {}
        variable "prefix" {}
        resource "aws_sqs_queue" "carts" {
          name = "%s"
        }
        """;
    assertThat(
            effects(
                Map.of("main.tf", queue.formatted(old)), Map.of("main.tf", queue.formatted(name))))
        .isEqualTo(expected);
  }
}
