package godmode.detectors.deploy.kubernetes;

import godmode.core.assembly.evidence.ObservedValue;
import godmode.core.facts.fact.Attributes;
import godmode.core.facts.fact.SourceLocation;
import godmode.core.facts.vocabulary.UpdateOrder;
import godmode.detectors.deploy.unit.UpdatePolicy;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts the update strategy and the grace period of a workload. */
final class PodUpdates {
  /** The default of terminationGracePeriodSeconds (API reference, PodSpec). */
  private static final long DEFAULT_GRACE_SECONDS = 30;

  private PodUpdates() {}

  /**
   * The update policy of a workload. Controllers other than Deployments and Rollouts delete a pod
   * first, unless a DaemonSet has a maxSurge.
   *
   * @param pods how many pods the update finds; empty if that is unknown
   */
  static UpdatePolicy of(Workload workload, Optional<Integer> pods) {
    KubernetesObject object = workload.object();
    return new UpdatePolicy(
        rolls(object) || isRollout(object)
            ? Optional.of(order(object))
            : Optional.of(
                    ObservedValue.byDefault(
                        Attributes.UPDATE_ORDER, UpdateOrder.STOP_FIRST, object.at()))
                .filter(
                    unused ->
                        object.root().get("spec.updateStrategy.rollingUpdate.maxSurge").isEmpty()),
        stoppedAtOnce(workload, pods),
        Optional.of(shutdownGrace(object)));
  }

  /** Whether an update may start a new pod beside the old one. */
  static boolean rolls(KubernetesObject object) {
    return object.kind().equals("Deployment") || object.kind().equals("DeploymentConfig");
  }

  /**
   * By default a quarter of the pods may be added, rounded up, and a quarter may be unavailable,
   * rounded down. So a single pod is replaced once the new one is ready.
   */
  static ObservedValue<UpdateOrder> order(KubernetesObject object) {
    Optional<ConfigNode> strategy = object.root().get("spec.strategy");
    Optional<ConfigNode> type =
        strategy.flatMap(node -> node.at("type")).filter(value -> value.text().isPresent());
    SourceLocation at = type.map(ConfigNode::place).orElseGet(object::at);
    if (type.filter(value -> value.written().equals("Recreate")).isPresent()) {
      return ObservedValue.stated(Attributes.UPDATE_ORDER, UpdateOrder.STOP_FIRST, at);
    }
    Optional<ConfigNode> limits = strategy.flatMap(PodUpdates::limits);
    int replicas =
        object.root().get("spec.replicas").flatMap(ConfigNode::number).orElse(1L).intValue();
    int surge = podCount(limits, "maxSurge", replicas, /* roundsUp= */ true);
    int unavailable = podCount(limits, "maxUnavailable", replicas, /* roundsUp= */ false);
    // If all old pods may be unavailable, they stop while the new ones start (SWAP). Otherwise an
    // old pod runs until a new one is ready (OVERLAP).
    UpdateOrder order =
        surge == 0
            ? UpdateOrder.STOP_FIRST
            : unavailable >= replicas ? UpdateOrder.SWAP : UpdateOrder.OVERLAP;
    return type.isPresent() || limits.isPresent()
        ? ObservedValue.stated(Attributes.UPDATE_ORDER, order, at)
        : ObservedValue.byDefault(Attributes.UPDATE_ORDER, order, at);
  }

  /** Argo's canary and blue-green updates run the new pods beside the old ones. */
  private static boolean isRollout(KubernetesObject object) {
    return object.kind().equals("Rollout");
  }

  /** The block with maxSurge and maxUnavailable, by the names of Kubernetes, OpenShift and Argo. */
  private static Optional<ConfigNode> limits(ConfigNode strategy) {
    return Stream.of("rollingUpdate", "rollingParams", "canary")
        .flatMap(it -> strategy.at(it).stream())
        .findFirst();
  }

  /** How many pods an update stops at once; empty if the number of pods is unknown. */
  private static Optional<ObservedValue<?>> stoppedAtOnce(
      Workload workload, Optional<Integer> pods) {
    ConfigNode root = workload.object().root();
    boolean isDeployment = rolls(workload.object()) || isRollout(workload.object());
    Optional<ConfigNode> strategy =
        root.get(isDeployment ? "spec.strategy" : "spec.updateStrategy");
    Optional<ConfigNode> recreate =
        strategy
            .flatMap(it -> it.at("type"))
            .filter(type -> isDeployment && type.written().equals("Recreate"));
    Optional<ConfigNode> limits = strategy.flatMap(PodUpdates::limits);
    Optional<ConfigNode> decidingField =
        recreate.or(() -> limits.flatMap(it -> it.at("maxUnavailable")));
    if (decidingField
        .filter(
            // A valid value is a number such as 1, or a percentage such as 25%.
            maxUnavailable ->
                recreate.isEmpty()
                    && !maxUnavailable.isNull()
                    && !maxUnavailable.written().strip().matches("\\d{1,4}%?"))
        .isPresent()) {
      // An "unmodelled" attribute makes the number unknown, and gives the reason.
      return Optional.of(
          ObservedValue.stated(
              Attributes.STOPPED_PER_UPDATE.unmodelled(),
              "a maxUnavailable that is neither a number nor a percentage",
              decidingField.get().place()));
    }
    return pods.map(
        replicas -> {
          int unavailable =
              recreate.isPresent() ? replicas : stopped(limits, replicas, isDeployment);
          int stoppedCount = Math.min(unavailable, replicas);
          return decidingField
              .map(
                  it ->
                      ObservedValue.stated(Attributes.STOPPED_PER_UPDATE, stoppedCount, it.place()))
              .orElseGet(
                  () ->
                      ObservedValue.byDefault(
                          Attributes.STOPPED_PER_UPDATE, stoppedCount, workload.object().at()));
        });
  }

  /**
   * A percentage is rounded down. A StatefulSet stops at least one pod, and so does a Deployment
   * that may add none.
   */
  private static int stopped(Optional<ConfigNode> limits, int replicas, boolean isDeployment) {
    if (!isDeployment && limits.flatMap(it -> it.text("maxUnavailable")).isEmpty()) {
      return 1;
    }
    boolean mayAdd =
        isDeployment && podCount(limits, "maxSurge", replicas, /* roundsUp= */ true) > 0;
    return Math.max(
        mayAdd ? 0 : 1, podCount(limits, "maxUnavailable", replicas, /* roundsUp= */ false));
  }

  /** The number of pods that maxSurge or maxUnavailable stands for. Both default to 25%. */
  private static int podCount(
      Optional<ConfigNode> limits, String field, int replicas, boolean roundsUp) {
    String written = limits.flatMap(node -> node.text(field)).orElse("25%").strip();
    if (written.matches("\\d{1,4}")) {
      return Integer.parseInt(written);
    }
    int percent =
        written.matches("\\d{1,3}%")
            ? Integer.parseInt(written.substring(0, written.length() - 1))
            : 25;
    return (percent * replicas + (roundsUp ? 99 : 0)) / 100;
  }

  private static ObservedValue<Duration> shutdownGrace(KubernetesObject object) {
    Optional<ConfigNode> graceField =
        PodSpecs.of(object).flatMap(spec -> spec.at("terminationGracePeriodSeconds"));
    Optional<Long> seconds =
        // The upper bound only keeps absurd values out of later arithmetic.
        graceField.flatMap(ConfigNode::number).filter(value -> value >= 0 && value < 100_000_000);
    return seconds.isPresent()
        ? ObservedValue.stated(
            Attributes.SHUTDOWN_GRACE, Duration.ofSeconds(seconds.get()), graceField.get().place())
        : ObservedValue.byDefault(
            Attributes.SHUTDOWN_GRACE, Duration.ofSeconds(DEFAULT_GRACE_SECONDS), object.at());
  }
}
