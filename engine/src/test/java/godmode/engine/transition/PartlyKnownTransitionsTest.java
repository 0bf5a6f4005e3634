package godmode.engine.transition;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of which the files show only a part: secrets, unknown keys and remote charts. */
class PartlyKnownTransitionsTest {
  @TempDir Path folder;

  private List<String> describe(String file, String before, String after) {
    return new TwoRevisions(folder).describe(Map.of(file, before), Map.of(file, after));
  }

  @Test
  void storage_values_of_a_remote_chart_are_not_judged() {
    String application =
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: wiki, namespace: argocd}
        spec:
          destination: {namespace: docs}
          sources:
            - repoURL: https://charts.example.org
              chart: wiki
              targetRevision: 1.0.0
              helm: {valueFiles: [$values/settings/wiki.yaml]}
            - {repoURL: 'https://git.example.org/shop.git', ref: values}
        """;
    String before = "pool: {size: 5}\npersistence: {storageClass: slow, size: 1Gi}\n";
    String after =
        """
        pool: {size: 9}
        persistence: {storageClass: fast, size: 1024Mi}
        uploads: {existingClaim: files, volume: {size: 2Gi}}
        """;
    assertThat(
            new TwoRevisions(folder)
                .describe(
                    Map.of("apps/wiki.yaml", application, "settings/wiki.yaml", before),
                    Map.of("apps/wiki.yaml", application, "settings/wiki.yaml", after)))
        .map(it -> it.replaceFirst(": this may .*", ""))
        .containsExactly(
            "not judged: changing persistence.storageClass from slow to fast",
            "not judged: setting uploads.existingClaim to files",
            "not judged: setting uploads.volume.size to 2Gi");
  }

  @Test
  void only_a_standalone_minio_chart_can_have_the_filesystem_format() {
    String application =
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: files, namespace: argocd}
        spec:
          destination: {namespace: docs}
          source:
            repoURL: https://charts.bitnami.com/bitnami
            chart: minio
            targetRevision: 12.0.0
            helm: {valuesObject: {mode: %s, image: {tag: %s}}}
        """;
    assertThat(
            describe(
                "app.yaml",
                application.formatted("standalone", "2022.3.17"),
                application.formatted("standalone", "2023.3.20")))
        .singleElement()
        .asString()
        .startsWith("does-not-start");
    assertThat(
            describe(
                "app.yaml",
                application.formatted("distributed", "2022.3.17"),
                application.formatted("distributed", "2023.3.20")))
        .singleElement()
        .asString()
        .startsWith("not judged: its image changes from 2022.3.17 to 2023.3.20,");
  }

  @Test
  void a_sensitive_variable_counts_only_where_it_forces_a_replacement() {
    String before =
        """
        variable "login" {
          sensitive = true
          default   = "alice"
        }
        variable "phrase" {
          sensitive = true
          default   = "first-phrase"
        }
        resource "aws_db_instance" "orders" {
          engine   = "postgres"
          username = lower("app_${var.login}")
          password = var.phrase
        }
        """;
    assertThat(describe("main.tf", before, before.replace("alice", "bob")))
        .containsExactly(
            "not judged: changing username may replace aws_db_instance.orders; check the plan or change set");
    assertThat(describe("main.tf", before, before.replace("first-", "second-"))).isEmpty();
  }

  @Test
  void a_changed_noecho_parameter_is_not_judged() {
    String before =
        """
        Parameters:
          Login: {Type: String, NoEcho: true, Default: alice}
        Resources:
          Orders:
            Type: AWS::RDS::DBInstance
            Properties: {Engine: postgres, MasterUsername: {Ref: Login}}
        """;
    assertThat(describe("stack.yaml", before, before.replace("alice", "bob")))
        .containsExactly(
            "not judged: changing MasterUsername may replace the AWS::RDS::DBInstance Orders; check the plan or change set");
  }

  @Test
  void unknown_instances_need_moved_blocks_between_count_and_for_each() {
    String root =
        """
        variable "teams" {}
        resource "aws_s3_bucket" "reports" {
          %s
        }
        """;
    String before = root.formatted("count = length(var.teams)");
    String after = root.formatted("for_each = toset(var.teams)");
    String moved =
        """
        moved {
          from = aws_s3_bucket.reports[0]
          to   = aws_s3_bucket.reports["sales"]
        }
        """;
    assertThat(describe("main.tf", before, after))
        .singleElement()
        .asString()
        .startsWith("rejected: changing the meta-argument from count to for_each");
    assertThat(describe("main.tf", before, after + moved)).isEmpty();
  }
}
