package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.Detector;
import godmode.detectors.deploy.common.CombinedDetector;
import godmode.detectors.deploy.common.ComponentDetector;
import godmode.detectors.deploy.common.ConnectionDetector;
import godmode.detectors.deploy.common.InstanceCountDetector;
import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import godmode.formats.ReadProblem;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ThirdPartyChartDetectorTest {
  private static final MemorySnapshot SHOP =
      new MemorySnapshot()
          .with(
              "Chart.yaml",
              """
              name: shop
              dependencies:
                - {name: kafka, version: 32.0.0}
                - {name: postgresql, alias: db}
                - {name: common}
                - {name: acme-agent}
              """)
          .with("values.yaml", "kafka:\n  controller: {replicaCount: 3}\ndb:\n  primary: {}\n")
          .with(
              "templates/web.yaml",
              """
              apiVersion: apps/v1
              kind: Deployment
              metadata: {name: web}
              spec:
                template:
                  spec:
                    containers:
                      - name: web
                        image: acme/web
                        env:
                          - {name: DATABASE_URL, value: "postgresql://{{ .Release.Name }}-db:5432/shop"}
                          - {name: KAFKA, value: "{{ .Release.Name }}-kafka-headless:9092"}
              """);

  private static List<String> detect(Detector detector) {
    return Detections.in(detector, SHOP).stream()
        .filter(line -> !line.contains("(inferred)") || line.contains("ConnectionSeen"))
        .toList();
  }

  @Test
  void a_third_party_chart_yields_its_components_with_counts_from_the_values() {
    assertThat(detect(new ThirdPartyChartDetector()))
        .containsExactly(
            "Chart.yaml:3 ComponentSeen[name=shop-kafka, type=BROKER, technology=kafka,"
                + " presence=DEPLOYED]",
            "values.yaml:2 AttributeSeen[component=shop-kafka, said=members=3 STATED]",
            "values.yaml:2 AttributeSeen[component=shop-kafka, said=voters=3 STATED]",
            "Chart.yaml:3 AttributeSeen[component=shop-kafka, said=orchestrator=kubernetes STATED]",
            "Chart.yaml:3 SameAs[name=shop-kafka, other=kafka]",
            "Chart.yaml:4 ComponentSeen[name=shop-db, type=DATABASE, technology=postgresql,"
                + " presence=DEPLOYED]",
            "Chart.yaml:4 AttributeSeen[component=shop-db, said=orchestrator=kubernetes STATED]",
            "Chart.yaml:4 SameAs[name=shop-db, other=db]",
            "Chart.yaml:6 Omitted[kind=CHART, name=acme-agent]",
            "Chart.yaml:6 Unreadable[why=chart acme-agent is not in the repository, so its"
                + " components are unknown; run godmode download, or add the chart]");
  }

  @Test
  void components_of_a_chart_can_be_addressed() {
    assertThat(detect(new ConnectionDetector()))
        .containsExactly(
            "templates/web.yaml:11 ConnectionSeen[source=web, target=shop-db, kind=DATA,"
                + " protocol=postgresql, properties=[database=shop STATED]]",
            "templates/web.yaml:12 ConnectionSeen[source=web, target=shop-kafka-headless,"
                + " kind=DEPENDENCY, protocol=kafka, properties=[]]");
  }

  @Test
  void a_release_from_another_file_can_be_addressed_by_its_name() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("helmfile.yaml", "releases: [{name: mq, chart: bitnami/rabbitmq}]\n")
            .with(
                "k8s/web.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  template:
                    spec:
                      containers:
                        - {name: web, image: acme/web, env: [{name: QUEUE_HOST, value: mq-rabbitmq}]}
                """);

    assertThat(Detections.in(new ConnectionDetector(), snapshot))
        .singleElement()
        .asString()
        .contains("source=web, target=mq-rabbitmq");
  }

  @Test
  void releases_of_argo_and_flux_set_values_of_charts_here_and_elsewhere() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("charts/web/Chart.yaml", "name: web\n")
            .with("charts/web/values.yaml", "replicas: 1\n")
            .with("charts/web/more.yaml", "replicas: 2\nport: 1\n")
            .with(
                "charts/web/templates/d.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: "{{ .Release.Name }}"}
                spec:
                  replicas: {{ .Values.replicas }}
                  template: {spec: {containers: [{image: acme/web}]}}
                """)
            .with(
                "argo/apps.yaml",
                """
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: web-production}
                spec:
                  source:
                    repoURL: https://git.example/shop
                    path: charts/web
                    helm:
                      releaseName: shop
                      valueFiles: [more.yaml, $values/x.yaml]
                      parameters: [{name: replicas, value: "5"}]
                ---
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: cache}
                spec:
                  source:
                    chart: etcd
                    helm:
                      values: |
                        replicaCount: 3
                """)
            .with(
                "flux/rabbit.yaml",
                """
                apiVersion: helm.toolkit.fluxcd.io/v2
                kind: HelmRelease
                metadata: {name: mq}
                spec:
                  chart: {spec: {chart: rabbitmq}}
                  values: {replicaCount: 4}
                ---
                apiVersion: source.toolkit.fluxcd.io/v1
                kind: OCIRepository
                metadata: {name: charts}
                spec: {url: "oci://registry.example/charts/zookeeper"}
                ---
                apiVersion: helm.toolkit.fluxcd.io/v2
                kind: HelmRelease
                metadata: {name: zk}
                spec: {chartRef: {kind: OCIRepository, name: charts}, values: {replicaCount: 5}}
                """);

    assertThat(
            members(
                CombinedDetector.of(new ComponentDetector(), new InstanceCountDetector()),
                snapshot))
        .containsExactly("charts/web/templates/d.yaml:5 shop 5");
    assertThat(members(new ThirdPartyChartDetector(), snapshot))
        .containsExactly(
            "argo/apps.yaml:21 cache-etcd 3",
            "flux/rabbit.yaml:6 mq-rabbitmq 4",
            "flux/rabbit.yaml:16 zk-zookeeper 5");
    ParsedRepository repository = ParsedRepository.of(snapshot);
    repository.of(KubernetesObjects.class);
    assertThat(repository.problems())
        .extracting(ReadProblem::toString)
        .containsExactly(
            "argo/apps.yaml:10: values file $values/x.yaml is not in the reviewed directory, so its"
                + " values are missing");
  }

  private static List<String> members(Detector detector, MemorySnapshot snapshot) {
    return Detections.in(detector, snapshot).stream()
        .filter(line -> line.contains("members="))
        .map(
            line ->
                line.replaceAll(
                    "Attribute\\w+\\[component=([^,]+), said=members=(\\d+).*", "$1 $2"))
        .toList();
  }
}
