package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.common.PlacementDetector;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementDetectorTest {
  private static final String HEAD =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        template:
          metadata: {labels: {app: etcd}}
          spec:
            containers: [{name: etcd, image: quay.io/coreos/etcd:v3.6.0}]
      """;

  private static List<String> detect(String rest) {
    return Detections.in(new PlacementDetector(), HEAD + rest);
  }

  @Test
  void defaults_to_no_spread_and_no_disruption_limit() {
    assertThat(detect(""))
        .containsExactly(
            "a.yaml:3 AttributeSeen[component=etcd, said=node-spread=none DEFAULT]",
            "a.yaml:3 AttributeSeen[component=etcd, said=zone-spread=none DEFAULT]",
            "a.yaml:3 AttributeSeen[component=etcd, said=max-unavailable=3 DEFAULT]");
  }

  @Test
  void uses_the_strongest_spread_constraint() {
    assertThat(
            detect(
                """
                      affinity:
                        podAntiAffinity:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            - weight: 1
                              podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: etcd}}}
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector: {matchExpressions: [{key: app, operator: In, values: [etcd, consul]}]}
                      topologySpreadConstraints:
                        - topologyKey: topology.kubernetes.io/zone
                          maxSkew: 1
                          minDomains: 3
                          whenUnsatisfiable: DoNotSchedule
                          labelSelector: {matchLabels: {app: etcd}}
                ---
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: etcd}
                spec:
                  minAvailable: 51%
                  selector: {matchExpressions: [{key: app, operator: Exists}]}
                """))
        .containsExactly(
            "a.yaml:16 AttributeSeen[component=etcd, said=node-spread=one-each STATED]",
            "a.yaml:16 AttributeSeen[component=etcd, said=node-spread-scope=app In consul|etcd STATED]",
            "a.yaml:19 AttributeSeen[component=etcd, said=zone-spread=even STATED]",
            "a.yaml:19 AttributeSeen[component=etcd, said=zone-spread-scope=app In etcd STATED]",
            "a.yaml:21 AttributeSeen[component=etcd, said=zones=3 STATED]",
            "a.yaml:29 AttributeSeen[component=etcd, said=min-available=2 STATED]");
  }

  @Test
  void constraints_on_other_pods_are_ignored_and_unenforced_ones_are_preferences() {
    assertThat(
            detect(
                """
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector: {matchLabels: {app: other}}
                      topologySpreadConstraints:
                        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}
                        - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
                ---
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: other}
                spec: {maxUnavailable: 1, selector: {matchLabels: {app: other}}}
                """))
        .containsExactly(
            "a.yaml:3 AttributeSeen[component=etcd, said=node-spread=none DEFAULT]",
            "a.yaml:16 AttributeSeen[component=etcd, said=zone-spread=preferred STATED]",
            "a.yaml:3 AttributeSeen[component=etcd, said=max-unavailable=3 DEFAULT]");
  }

  @Test
  void counts_the_zones_that_pods_are_restricted_to() {
    assertThat(
            detect(
                """
                      affinity:
                        nodeAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            nodeSelectorTerms:
                              - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a, b]}]
                ---
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: etcd}
                spec: {maxUnavailable: 1, selector: {matchLabels: {app: etcd}}}
                """))
        .containsExactly(
            "a.yaml:3 AttributeSeen[component=etcd, said=node-spread=none DEFAULT]",
            "a.yaml:3 AttributeSeen[component=etcd, said=zone-spread=none DEFAULT]",
            "a.yaml:14 AttributeSeen[component=etcd, said=zone-names=a,b STATED]",
            "a.yaml:14 AttributeSeen[component=etcd, said=zones=2 STATED]",
            "a.yaml:19 AttributeSeen[component=etcd, said=max-unavailable=1 STATED]");
    assertThat(detect("      nodeSelector: {topology.kubernetes.io/zone: a}\n"))
        .contains("a.yaml:10 AttributeSeen[component=etcd, said=zones=1 STATED]");
  }

  @Test
  void reports_the_spread_of_stateless_workloads_too() {
    assertThat(Detections.in(new PlacementDetector(), HEAD.replace("coreos/etcd", "acme/orders")))
        .containsExactly(
            "a.yaml:3 AttributeSeen[component=etcd, said=node-spread=none DEFAULT]",
            "a.yaml:3 AttributeSeen[component=etcd, said=zone-spread=none DEFAULT]");
  }
}
