package godmode.detectors.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MistargetedAutoscalerDetectorTest {
  private static List<String> detect(String target, String... deployments) {
    StringBuilder manifest = new StringBuilder();
    manifest.append(
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: scaler}
        spec:
          scaleTargetRef: {kind: Deployment, name: %s}
        """
            .formatted(target));
    for (String name : deployments) {
      manifest.append(
          """
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: %s}
          spec: {template: {spec: {containers: [{name: c, image: example/c}]}}}
          """
              .formatted(name));
    }
    return Detections.in(new MistargetedAutoscalerDetector(), manifest.toString());
  }

  @Test
  void a_missing_target_is_attributed_to_the_workload_with_the_closest_name() {
    assertThat(detect("cart", "carts", "carts-db", "orders"))
        .containsExactly(
            "a.yaml:5 AttributeSeen[component=carts, said=mismatched-autoscaler-target=cart STATED]");
  }

  @Test
  void an_existing_target_is_not_reported_despite_similar_names() {
    assertThat(detect("cart", "cart", "carts")).isEmpty();
  }

  @Test
  void a_target_with_no_or_several_similar_names_is_not_reported() {
    assertThat(detect("payment", "carts")).isEmpty();
    assertThat(detect("cart", "cart-a", "cart-b")).isEmpty();
    assertThat(detect("ca", "cat")).isEmpty();
  }
}
