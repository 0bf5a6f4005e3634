package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PodPersistenceDetectorTest {
  private static List<String> detect(String manifest) {
    return Detections.in(new PodPersistenceDetector(), manifest);
  }

  @Test
  void loses_data_on_a_scratch_volume() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: db}
                spec:
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                        - name: main
                          image: postgres
                          volumeMounts: [{name: v, mountPath: /var/lib/postgresql/data}]
                      volumes: [{name: v, emptyDir: {}}]
                """))
        .containsExactly("a.yaml:11 AttributeSeen[component=db, said=persistent=false STATED]");
  }

  @Test
  void loses_data_without_a_volume_for_it() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: db}
                spec:
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                        - name: main
                          image: mongo
                          volumeMounts: [{name: v, mountPath: /tmp}]
                      volumes: [{name: v, emptyDir: {}}]
                """))
        .containsExactly("a.yaml:3 AttributeSeen[component=db, said=persistent=false STATED]");
  }

  @Test
  void keeps_data_on_a_claim() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: db}
                spec:
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                        - name: main
                          image: mongo
                          volumeMounts: [{name: v, mountPath: /data/db}]
                      volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]
                """))
        .containsExactly("a.yaml:11 AttributeSeen[component=db, said=persistent=true STATED]");
  }

  @Test
  void a_mount_of_a_volume_that_nobody_defines_keeps_nothing() {
    String manifest =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: etcd}
        spec:
          template:
            metadata: {labels: {app: etcd}}
            spec:
              containers:
                - name: main
                  image: quay.io/coreos/etcd:v3.6.5
                  volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
        """;

    assertThat(detect(manifest))
        .containsExactly("a.yaml:11 AttributeSeen[component=etcd, said=persistent=false INFERRED]");
    assertThat(detect(manifest + "      volumes: [{name: other, emptyDir: {}}]\n"))
        .containsExactly("a.yaml:11 AttributeSeen[component=etcd, said=persistent=false INFERRED]");
  }

  @Test
  void keeps_data_on_a_claim_from_a_template() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                        - name: main
                          image: mongo
                          volumeMounts: [{name: d, mountPath: /data/db}]
                  volumeClaimTemplates: [{metadata: {name: d}}]
                """))
        .containsExactly("a.yaml:11 AttributeSeen[component=db, said=persistent=true STATED]");
  }

  @Test
  void says_nothing_of_a_stateless_service() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      containers:
                        - name: main
                          image: nginx
                """))
        .isEmpty();
  }
}
