package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NonProductionManifestDetectorTest {
  private static String stateful(String name) {
    return """
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: %s}
    spec:
      replicas: 1
      template:
        spec:
          containers: [{name: db, image: postgres:17}]
    """
        .formatted(name);
  }

  private static List<String> detect(MemorySnapshot snapshot) {
    return Detections.in(new NonProductionManifestDetector(), snapshot);
  }

  @Test
  void example_manifests_are_not_production() {
    assertThat(detect(new MemorySnapshot().with("examples/small/db.yaml", stateful("db"))))
        .containsExactly(
            "examples/small/db.yaml:1 SetupSeen[component=.empty, environment=demo, sign=PATH] (inferred)");
    assertThat(detect(new MemorySnapshot().with("deploy/db.yaml", stateful("db")))).isEmpty();
  }

  @Test
  void a_value_may_switch_a_database_on_for_development() {
    MemorySnapshot chart =
        new MemorySnapshot()
            .with("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n")
            .with("chart/values.yaml", "runDevelopmentDatabase: true\ndatabase: {enabled: true}\n")
            .with("chart/templates/app.yaml", stateful("app"))
            .with(
                "chart/templates/db.yaml",
                "{{- if .Values.runDevelopmentDatabase }}\n" + stateful("db") + "{{- end }}\n")
            .with(
                "chart/templates/other.yaml",
                "{{- if .Values.database.enabled }}\n" + stateful("other") + "{{- end }}\n");
    assertThat(detect(chart))
        .containsExactly(
            "chart/templates/db.yaml:4 SetupSeen[component=db, environment=dev, sign=CONTENTS] (inferred)");
  }
}
