package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import org.junit.jupiter.api.Test;

final class PublishedChartDefaultsDetectorTest {
  private static MemorySnapshot chart(String replicas) {
    return new MemorySnapshot()
        .with("charts/shop/Chart.yaml", "name: shop\n")
        .with("charts/shop/values.yaml", "db: {replicaCount: 1}\n")
        .with(
            "charts/shop/templates/db.yaml",
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: %s
              template:
                spec:
                  containers:
                    - {name: db, image: "postgres:16"}
            """
                .formatted(replicas));
  }

  private static final String VALUE = "{{ .Values.db.replicaCount }}";

  @Test
  void facts_from_chart_values_are_marked_as_chosen_by_the_installer() {
    assertThat(Detections.in(new PublishedChartDefaultsDetector(), chart(VALUE)))
        .anyMatch(
            one -> one.contains("component=db") && one.contains("chosen-by-installer=members"))
        .contains("charts/shop/templates/db.yaml:1 PublishedTemplate[]");
    assertThat(Detections.in(new PublishedChartDefaultsDetector(), chart("1")))
        .noneMatch(one -> one.contains("chosen-by-installer"));
  }

  @Test
  void a_chart_that_the_repository_installs_is_not_treated_as_published_defaults() {
    assertThat(
            Detections.in(
                new PublishedChartDefaultsDetector(),
                chart(VALUE).with("charts/shop/values-prod.yaml", "db: {replicaCount: 1}\n")))
        .isEmpty();
    assertThat(
            Detections.in(
                new PublishedChartDefaultsDetector(),
                chart(VALUE)
                    .with("helmfile.yaml", "releases:\n  - name: a\n    chart: ./charts/shop\n")))
        .isEmpty();
    assertThat(
            Detections.in(
                new PublishedChartDefaultsDetector(),
                chart(VALUE)
                    .with(
                        "argo/shop.yaml",
                        """
                        apiVersion: argoproj.io/v1alpha1
                        kind: Application
                        metadata: {name: shop}
                        spec:
                          source: {path: charts/shop}
                        """)))
        .isEmpty();
  }

  @Test
  void a_fetched_chart_is_third_party() {
    String template =
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cache}
        spec: {template: {spec: {containers: [{name: cache, image: "redis:7"}]}}}
        """;
    MemorySnapshot fetched =
        chart("1")
            .with("charts/shop/charts/cache/Chart.yaml", "name: cache\n")
            .with("charts/shop/charts/cache/templates/service.yaml", template);
    String said = "charts/shop/charts/cache/templates/service.yaml:1 ChartOfOthers[]";
    String parent = "name: shop\ndependencies:\n  - {name: cache, repository: \"%s\"}\n";

    assertThat(
            Detections.in(
                new PublishedChartDefaultsDetector(),
                fetched.with(
                    "charts/shop/Chart.yaml", parent.formatted("https://charts.example.org"))))
        .contains(said);
    assertThat(
            Detections.in(
                new PublishedChartDefaultsDetector(),
                fetched.with("charts/shop/Chart.yaml", parent.formatted("file://charts/cache"))))
        .doesNotContain(said);
  }
}
