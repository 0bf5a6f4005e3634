package godmode.detectors.deploy.charts;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.catalog.Catalog;
import godmode.core.facts.catalog.TechnologyLookup;
import godmode.core.facts.fact.SourceLocation;
import godmode.formats.MemorySnapshot;
import godmode.formats.ParsedRepository;
import godmode.formats.helm.ExternalChart;
import godmode.formats.kubernetes.KubernetesObjects;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each form says the same: a Redis with one master and two replicas, whose master has no disk. */
final class ReferenceFormsTest {
  private static final TechnologyLookup KNOWN = Catalog.load();

  private static final String VALUES =
      """
      replica:
        replicaCount: 2
      master:
        persistence:
          enabled: false
      """;

  /** Name, members and data of each server, with the lines that say so. */
  private static List<String> servers(MemorySnapshot snapshot) {
    List<String> found = new ArrayList<>();
    for (KubernetesObjects objects : ParsedRepository.of(snapshot).of(KubernetesObjects.class)) {
      for (ExternalChart chart : objects.absent()) {
        ChartServer.of(chart, KNOWN).ifPresent(server -> found.add(line(server, objects)));
      }
    }
    return found;
  }

  private static String line(ChartServer server, KubernetesObjects objects) {
    ResolvedChartValue<Integer> members = server.members();
    ResolvedChartValue<Boolean> persistent = server.memberGroup().persistent();
    return server.names().get(0)
        + " "
        + server.technology().id()
        + " "
        + objects.environment()
        + " "
        + members.value().map(String::valueOf).orElse(members.gap().orElse("?"))
        + at(members.at())
        + " "
        + persistent.value().map(String::valueOf).orElse("?")
        + at(persistent.at());
  }

  private static String at(SourceLocation place) {
    return "@" + place.file().replaceFirst(".*/", "") + ":" + place.line();
  }

  private static List<String> in(String path, String text) {
    return servers(new MemorySnapshot().with(path, text).with("config/cache.yaml", VALUES));
  }

  private static final String FROM_FILE =
      "shop-redis redis default 3@cache.yaml:2 false@cache.yaml:5";

  @Test
  void argo_cd_takes_values_from_another_source() {
    assertThat(
            in(
                "apps/cache.yaml",
                """
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  sources:
                    - {repoURL: https://git.example/shop.git, ref: config}
                    - repoURL: registry-1.docker.io/bitnamicharts
                      chart: redis
                      targetRevision: 20.*
                      helm: {valueFiles: [$config/config/cache.yaml]}
                """))
        .containsExactly(FROM_FILE);
  }

  @Test
  void an_argo_cd_application_set_yields_one_application_per_element_and_file() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("stores/shop/values.yaml", VALUES)
            .with("stores/shop/chart.yaml", "name: redis\\nnumber: 19.0.0\\n".translateEscapes())
            .with(
                "sets.yaml",
                """
                apiVersion: argoproj.io/v1alpha1
                kind: ApplicationSet
                metadata: {name: stores}
                spec:
                  goTemplate: true
                  generators: [{git: {files: [{path: stores/*/chart.yaml}]}}]
                  template:
                    metadata: {name: '{{ .path.basename }}'}
                    spec:
                      source:
                        repoURL: https://charts.bitnami.com/bitnami
                        chart: '{{ .name }}'
                        targetRevision: '{{ .number }}'
                        helm: {valueFiles: ['$x/{{ .path.path }}/values.yaml']}
                ---
                apiVersion: argoproj.io/v1alpha1
                kind: ApplicationSet
                metadata: {name: queues}
                spec:
                  generators: [{list: {elements: [{world: staging, size: 1}, {world: production, size: 5}]}}]
                  template:
                    metadata: {name: 'mq-{{world}}'}
                    spec:
                      source:
                        repoURL: https://charts.bitnami.com/bitnami
                        chart: rabbitmq
                        helm: {parameters: [{name: replicaCount, value: '{{size}}'}]}
                """);

    assertThat(servers(snapshot))
        .containsExactly(
            "shop-redis redis default 3@values.yaml:2 false@values.yaml:5",
            "mq-production-rabbitmq rabbitmq production 5@sets.yaml:20 true@sets.yaml:26",
            "mq-staging-rabbitmq rabbitmq staging 1@sets.yaml:20 true@sets.yaml:26");
  }

  @Test
  void flux_takes_values_from_config_maps_that_kustomize_makes() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("cache.yaml", VALUES)
            .with(
                "kustomization.yaml",
                """
                resources: [release.yaml]
                configMapGenerator: [{name: cache, files: [all.yaml=cache.yaml]}]
                """)
            .with(
                "release.yaml",
                """
                apiVersion: helm.toolkit.fluxcd.io/v2
                kind: HelmRelease
                metadata: {name: shop}
                spec:
                  chart: {spec: {chart: redis, sourceRef: {kind: HelmRepository, name: bitnami}}}
                  valuesFrom: [{kind: ConfigMap, name: cache, valuesKey: all.yaml}]
                """);

    assertThat(servers(snapshot)).containsExactly(FROM_FILE);
  }

  @Test
  void a_helmfile_is_read_for_each_environment_with_its_values() {
    MemorySnapshot snapshot =
        new MemorySnapshot()
            .with("config/cache.yaml", VALUES)
            .with("config/live.yaml", "replicas: 4\nqueue: {on: true}\n")
            .with("config/size.yaml.gotmpl", "replica: {replicaCount: {{ .Values.replicas }}}\n")
            .with(
                "helmfile.yaml.gotmpl",
                """
                environments:
                  dev: {values: [{replicas: 0, queue: {on: false}}]}
                  production: {values: [config/live.yaml]}
                ---
                repositories: [{name: stores, url: https://charts.bitnami.com/bitnami}]
                releases:
                  - name: shop
                    chart: stores/redis
                    values: [config/cache.yaml, config/size.yaml.gotmpl]
                  - {name: mq, chart: stores/rabbitmq, condition: queue.on, set: [{name: replicaCount, value: 3}]}
                  - {name: old, chart: stores/rabbitmq, installed: false}
                """);

    assertThat(servers(snapshot))
        .containsExactly(
            "shop-redis redis dev 1@size.yaml.gotmpl:1 false@cache.yaml:5",
            "shop-redis redis production 5@size.yaml.gotmpl:1 false@cache.yaml:5",
            "mq-rabbitmq rabbitmq production 3@helmfile.yaml.gotmpl:10"
                + " true@helmfile.yaml.gotmpl:10");
  }

  @Test
  void terraform_sets_single_values_over_files_and_texts() {
    assertThat(
            in(
                "infra/cache.tf",
                """
                resource "helm_release" "cache" { # the shop's
                  name       = "shop"
                  repository = "oci://registry-1.docker.io/bitnamicharts"
                  chart      = "redis"
                  timeout    = 60 * 10
                  values = [
                    file("${path.module}/../config/cache.yaml"),
                    yamlencode({ replica = { replicaCount = var.many ? 9 : 8 } }),
                    <<-EOT
                      replica:
                        replicaCount: 7
                    EOT
                  ]
                  set {
                    name  = "replica.replicaCount"
                    value = 4
                  }
                  set {
                    name  = "auth.enabled"
                    value = false
                  }
                }
                """))
        .containsExactly("shop-redis redis default 5@cache.tf:16 false@cache.yaml:5");
  }

  @Test
  void commands_in_scripts_ci_files_and_instructions_name_charts() {
    String command =
        """
        helm repo add stores https://charts.bitnami.com/bitnami
        CHART=redis
        helm --namespace prod upgrade shop "stores/$CHART" --install \\
          --set replica.replicaCount=2,master.persistence.enabled=false \\
          --set-string auth.password="$PASSWORD" --values config/cache.yaml
        """;
    String set = "shop-redis redis default 3@%s:4 false@%s:4";

    assertThat(in("deploy/cache.sh", command))
        .containsExactly(set.formatted("cache.sh", "cache.sh"));
    assertThat(
            in(
                ".github/workflows/ship.yml",
                "jobs:\\n  a:\\n    steps:\\n      - run: helm upgrade -i shop bitnami/redis -f config/cache.yaml\\n"
                    .translateEscapes()))
        .containsExactly(FROM_FILE);
    assertThat(in("README.md", "Run `helm install shop bitnami/redis -f config/cache.yaml`.\n"))
        .containsExactly(FROM_FILE);
    assertThat(in("README.md", "Run `helm install shop bitnami/redis --set a=b`.\n")).isEmpty();
    assertThat(
            in(
                "artifacthub-pkg.yml",
                "install: helm install shop bitnami/redis -f $HOME/my.yaml\n"))
        .isEmpty();
  }

  @Test
  void programs_pass_values_as_their_language_has_them() {
    assertThat(
            in(
                "main.go",
                """
                import "github.com/pulumi/pulumi-kubernetes/sdk/v4/go/kubernetes/helm/v3"
                _, err := helm.NewRelease(ctx, "shop", &helm.ReleaseArgs{
                  Chart: pulumi.String("redis"),
                  RepositoryOpts: &helm.RepositoryOptsArgs{Repo: pulumi.String("https://charts.bitnami.com/bitnami")},
                  Values: pulumi.Map{
                    "replica": pulumi.Map{"replicaCount": pulumi.Int(2)},
                    "master": pulumi.Map{"persistence": pulumi.Map{"enabled": pulumi.Bool(false)}},
                  },
                })
                """))
        .containsExactly("shop-redis redis default 3@main.go:6 false@main.go:7");
    assertThat(
            in(
                "stack.py",
                """
                from aws_cdk import aws_eks as eks
                cluster.add_helm_chart("cache", chart="redis", release="shop",
                    repository="https://charts.bitnami.com/bitnami",
                    values={"replica": {"replicaCount": 2}, "master": {"persistence": {"enabled": False}}})
                """))
        .containsExactly("shop-redis redis default 3@stack.py:4 false@stack.py:4");
    assertThat(
            in(
                "App.java",
                """
                import com.pulumi.kubernetes.helm.v3.Release;
                new Release("shop", ReleaseArgs.builder().chart("redis")
                    .repositoryOpts(RepositoryOptsArgs.builder().repo("https://charts.bitnami.com/bitnami").build())
                    .values(Map.of("replica", Map.of("replicaCount", 2),
                        "master", Map.of("persistence", Map.of("enabled", false)))).build());
                """))
        .containsExactly("shop-redis redis default 3@App.java:4 false@App.java:5");
  }

  @Test
  void a_values_file_is_matched_to_a_chart_by_name_if_its_keys_fit() {
    assertThat(servers(new MemorySnapshot().with("deploy/redis-values.yaml", VALUES)))
        .containsExactly("redis redis default 3@redis-values.yaml:2 false@redis-values.yaml:5");
    assertThat(servers(new MemorySnapshot().with("deploy/redis-values.yaml", "port: 1\n")))
        .isEmpty();
  }

  @Test
  void unreadable_values_make_defaults_and_lower_priority_values_unknown() {
    String chart = "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: shop}\nspec: ";
    String redis = "chart: oci://registry-1.docker.io/bitnamicharts/redis, version: 20.1.0";

    assertThat(in("a.yaml", chart + "{" + redis + "}\n"))
        .containsExactly("shop-redis redis default 4@a.yaml:4 true@a.yaml:4");
    assertThat(in("a.yaml", chart + "{" + redis + ", set: {replica.replicaCount: '${N}'}}\n"))
        .containsExactly(
            "shop-redis redis default replica.replicaCount has no value in the repository@a.yaml:4"
                + " true@a.yaml:4");
    assertThat(
            in(
                "f/fleet.yaml",
                "helm: {releaseName: shop, " + redis + ", valuesFiles: [gone.yaml]}\n"))
        .containsExactly(
            "shop-redis redis default values file gone.yaml is not in the reviewed"
                + " directory@fleet.yaml:1 ?@fleet.yaml:1");
  }
}
