package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingPriorityClassDetectorTest {
  private static final String MANIFESTS =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        template:
          spec: {containers: [{name: etcd, image: quay.io/coreos/etcd:v3.5.9}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          spec: {priorityClassName: CLASS, containers: [{name: web, image: acme/web}]}
      """;

  @ParameterizedTest
  @CsvSource({
    "high, 1",
    "workflow-high, 1",
    "low, 0",
    "batch-lowest, 0",
    "system-node-critical, 0"
  })
  void only_the_word_low_marks_a_class_as_below_the_default(String name, int outrankedStores) {
    assertThat(Detections.in(new MissingPriorityClassDetector(), MANIFESTS.replace("CLASS", name)))
        .hasSize(outrankedStores);
  }
}
