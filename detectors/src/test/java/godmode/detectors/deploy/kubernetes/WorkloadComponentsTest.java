package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.detectors.deploy.common.CombinedDetector;
import godmode.detectors.deploy.common.ComponentDetector;
import godmode.detectors.deploy.common.InstanceCountDetector;
import godmode.formats.MemorySnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkloadComponentsTest {
  private static List<String> detect(String manifest) {
    return Detections.in(
        CombinedDetector.of(new ComponentDetector(), new InstanceCountDetector()), manifest);
  }

  @Test
  void reads_technology_version_and_replicas() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: cache}
                spec:
                  replicas: 3
                  template:
                    metadata: {labels: {app: cache}}
                    spec:
                      containers:
                        - name: main
                          image: redis:7.2-alpine
                """))
        .containsExactly(
            "a.yaml:3 ComponentSeen[name=cache, type=CACHE, technology=redis, presence=DEPLOYED]",
            "a.yaml:11 AttributeSeen[component=cache, said=version=7.2 STATED]",
            "a.yaml:5 AttributeSeen[component=cache, said=members=3 STATED]");
  }

  @Test
  void an_image_named_after_a_module_is_linked_to_that_module() {
    assertThat(
            Detections.in(
                CombinedDetector.of(new ComponentDetector(), new InstanceCountDetector()),
                new MemorySnapshot()
                    .with(
                        "a.yaml",
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: order-pod}
                        spec:
                          containers:
                            - image: acme/order:1
                        """)
                    .with("order/go.mod", "module example.org/shop/order\n")
                    .with("order/Dockerfile", "FROM scratch\n")))
        .containsExactly(
            "a.yaml:3 ComponentSeen[name=order-pod, type=.empty, technology=.empty,"
                + " presence=DEPLOYED]",
            "a.yaml:6 CalledAlso[name=order-pod, other=acme/order]",
            "a.yaml:6 CalledAlso[name=order-pod, other=order]",
            "a.yaml:6 SameAs[name=order-pod, other=path:order]",
            "a.yaml:3 AttributeSeen[component=order-pod, said=members=1 STATED]");
  }

  @Test
  void replicas_default_to_one() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: order}
                spec:
                  template:
                    metadata: {labels: {app: order}}
                    spec:
                      containers:
                        - name: main
                          image: acme/order-app:1
                """))
        .containsExactly(
            "a.yaml:3 ComponentSeen[name=order, type=.empty, technology=.empty, presence=DEPLOYED]",
            "a.yaml:10 CalledAlso[name=order, other=acme/order-app]",
            "a.yaml:10 CalledAlso[name=order, other=order-app]",
            "a.yaml:3 AttributeSeen[component=order, said=members=1 DEFAULT] (inferred)");
  }

  @Test
  void does_not_count_autoscaled_disabled_or_per_node_workloads() {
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
                          image: web
                ---
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: web}
                spec: {scaleTargetRef: {kind: Deployment, name: web}}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: off}
                spec:
                  replicas: 0
                  template:
                    metadata: {labels: {app: off}}
                    spec:
                      containers:
                        - name: main
                          image: off
                ---
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: agent}
                spec:
                  template:
                    metadata: {labels: {app: agent}}
                    spec:
                      containers:
                        - name: main
                          image: agent
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: odd}
                spec:
                  replicas: ${N}
                  template:
                    metadata: {labels: {app: odd}}
                    spec:
                      containers:
                        - name: main
                          image: odd
                """))
        .containsExactly(
            "a.yaml:3 ComponentSeen[name=web, type=.empty, technology=.empty, presence=DEPLOYED]",
            "a.yaml:3 AttributeUnread[component=web, attribute=members, why=HorizontalPodAutoscaler"
                + " web decides how many run]",
            "a.yaml:14 AttributeSeen[component=web, said=autoscaled-by=web STATED]",
            "a.yaml:14 AttributeSeen[component=web, said=fewest-members=1 DEFAULT]",
            "a.yaml:19 ComponentSeen[name=off, type=.empty, technology=.empty, presence=DEPLOYED]",
            "a.yaml:21 AttributeUnread[component=off, attribute=members, why=replicas is 0: it is"
                + " off until it is scaled up, cause=SCALED_TO_ZERO]",
            "a.yaml:31 ComponentSeen[name=agent, type=.empty, technology=.empty,"
                + " presence=DEPLOYED]",
            "a.yaml:31 AttributeUnread[component=agent, attribute=members, why=a DaemonSet runs one"
                + " on each node]",
            "a.yaml:42 ComponentSeen[name=odd, type=.empty, technology=.empty, presence=DEPLOYED]",
            "a.yaml:44 AttributeUnread[component=odd, attribute=members, why='${N}' is not a number of instances]");
  }

  @Test
  void guesses_a_store_from_server_variables() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: catalogue-db}
                spec:
                  replicas: 1
                  template:
                    metadata: {labels: {app: catalogue-db}}
                    spec:
                      containers:
                        - name: main
                          image: acme/own
                          env: [{name: MYSQL_ROOT_PASSWORD, value: x}]
                """))
        .containsExactly(
            "a.yaml:3 AttributeSeen[component=catalogue-db, said=product-guessed=true STATED]",
            "a.yaml:3 ComponentSeen[name=catalogue-db, type=.empty, technology=.empty,"
                + " presence=DEPLOYED]",
            "a.yaml:12 ComponentSeen[name=catalogue-db, type=DATABASE, technology=mysql,"
                + " presence=DEPLOYED] (inferred)",
            "a.yaml:5 AttributeSeen[component=catalogue-db, said=members=1 STATED]");
  }

  @Test
  void a_client_with_server_credentials_is_not_mistaken_for_the_server() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: thumbnails}
                spec:
                  template:
                    spec:
                      containers:
                        - name: main
                          image: acme/own
                          env: [{name: MINIO_ROOT_USER, value: x}]
                          ports: [{name: redis, containerPort: 6379}]
                """))
        .noneMatch(line -> line.contains("minio") || line.contains("technology=redis"));
  }

  @Test
  void guesses_a_store_from_port_and_name_and_never_from_a_port_alone() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: user-db}
                spec:
                  replicas: 1
                  template:
                    metadata: {labels: {app: user-db}}
                    spec:
                      containers:
                        - name: main
                          image: user-db
                          ports: [{containerPort: 27017}]
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: user}
                spec:
                  replicas: 1
                  template:
                    metadata: {labels: {app: user}}
                    spec:
                      containers:
                        - name: main
                          image: user
                          ports: [{containerPort: 27017}]
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: shop-db}
                spec:
                  replicas: 1
                  template:
                    metadata: {labels: {app: shop-db}}
                    spec:
                      containers:
                        - name: main
                          image: shop-db
                          ports: [{containerPort: 8080}]
                """))
        .containsExactly(
            "a.yaml:3 AttributeSeen[component=user-db, said=product-guessed=true STATED]",
            "a.yaml:3 ComponentSeen[name=user-db, type=.empty, technology=.empty,"
                + " presence=DEPLOYED]",
            "a.yaml:11 ComponentSeen[name=user-db, type=DATABASE, technology=mongodb,"
                + " presence=DEPLOYED] (inferred)",
            "a.yaml:5 AttributeSeen[component=user-db, said=members=1 STATED]",
            "a.yaml:16 AttributeSeen[component=user, said=product-guessed=true STATED]",
            "a.yaml:16 ComponentSeen[name=user, type=.empty, technology=.empty, presence=DEPLOYED]",
            "a.yaml:18 AttributeSeen[component=user, said=members=1 STATED]",
            "a.yaml:29 ComponentSeen[name=shop-db, type=.empty, technology=.empty,"
                + " presence=DEPLOYED]",
            "a.yaml:31 AttributeSeen[component=shop-db, said=members=1 STATED]");
  }

  @Test
  void one_shot_workloads_and_load_generators_are_jobs() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Job
                metadata: {name: init}
                spec:
                  template:
                    metadata: {labels: {app: init}}
                    spec:
                      containers:
                        - name: main
                          image: mongo
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: load-test}
                spec:
                  replicas: 2
                  template:
                    metadata: {labels: {app: load-test}}
                    spec:
                      containers:
                        - name: main
                          image: acme/load-test
                """))
        .containsExactly(
            "a.yaml:3 ComponentSeen[name=init, type=JOB, technology=.empty, presence=DEPLOYED]",
            "a.yaml:14 ComponentSeen[name=load-test, type=JOB, technology=.empty,"
                + " presence=DEPLOYED]");
  }

  @Test
  void ignores_sidecars() {
    assertThat(
            detect(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: broker}
                spec:
                  replicas: 1
                  template:
                    metadata: {labels: {app: broker}}
                    spec:
                      containers:
                        - name: main
                          image: kbudde/rabbitmq-exporter
                        - {name: istio-proxy, image: istio/proxyv2}
                        - {name: rabbit, image: rabbitmq}
                """))
        .containsExactly(
            "a.yaml:3 ComponentSeen[name=broker, type=BROKER, technology=rabbitmq,"
                + " presence=DEPLOYED]",
            "a.yaml:5 AttributeSeen[component=broker, said=members=1 STATED]");
  }

  @Test
  void consul_servers_that_expect_several_peers_are_a_coordination_store() {
    String agent =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: consul}
        spec:
          template:
            spec:
              containers:
                - {name: consul, image: hashicorp/consul:1.21, args: [agent, -server, %s]}
        """;
    assertThat(
            Detections.in(
                CombinedDetector.of(new ComponentDetector(), new InstanceCountDetector()),
                agent.formatted("-bootstrap-expect=3")))
        .anyMatch(line -> line.contains("type=COORDINATION, technology=consul"));
    assertThat(
            Detections.in(
                CombinedDetector.of(new ComponentDetector(), new InstanceCountDetector()),
                agent.formatted("-bootstrap-expect=1")))
        .anyMatch(line -> line.contains("type=DISCOVERY, technology=consul"));
  }
}
