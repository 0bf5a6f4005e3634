package godmode.templates.chaos;

import godmode.interview.advice.Experiment;

/**
 * A manifest of Chaos Mesh: https://chaos-mesh.org/docs. The labels of the pods and the namespace
 * are filled in by the script, which asks the cluster for them: what a repository calls a component
 * is not always how its pods are labelled.
 */
final class ChaosMeshManifest {
  private ChaosMeshManifest() {}

  static String of(String slug, Experiment experiment) {
    StringBuilder manifest = new StringBuilder();
    manifest.append(ShellQuoting.comment(experiment.name())).append('\n');
    manifest.append(ShellQuoting.comment("must hold: " + experiment.mustHold())).append('\n');
    manifest.append("apiVersion: chaos-mesh.org/v1alpha1\n");
    manifest.append("kind: ").append(kind(experiment)).append('\n');
    manifest.append("metadata:\n  name: ").append(slug).append('\n');
    manifest.append("  namespace: \"@NAMESPACE@\"\n");
    manifest.append("spec:\n  mode: one\n");
    manifest.append("  duration: ").append(experiment.seconds()).append("s\n");
    appendSelector(manifest, "  ");
    switch (experiment.fault()) {
      case PARTITION -> appendTarget(manifest.append("  action: partition\n  direction: both\n"));
      case ONE_WAY -> appendTarget(manifest.append("  action: partition\n  direction: to\n"));
      case DELAY ->
          manifest.append("  action: delay\n  delay:\n    latency: 500ms\n    jitter: 200ms\n");
      case KILL -> manifest.append("  action: pod-kill\n  gracePeriod: 0\n");
      case PAUSE -> manifest.append("  action: pod-failure\n");
      case SKEW -> manifest.append("  timeOffset: 30s\n");
      case FAILOVER, RESTART, UNREACHABLE -> throw notInKubernetes(experiment);
    }
    return manifest.toString();
  }

  private static String kind(Experiment experiment) {
    return switch (experiment.fault()) {
      case PARTITION, ONE_WAY, DELAY -> "NetworkChaos";
      case KILL, PAUSE -> "PodChaos";
      case SKEW -> "TimeChaos";
      case FAILOVER, RESTART, UNREACHABLE -> throw notInKubernetes(experiment);
    };
  }

  private static IllegalArgumentException notInKubernetes(Experiment experiment) {
    return new IllegalArgumentException("only a cloud provider can cause " + experiment.fault());
  }

  private static void appendSelector(StringBuilder manifest, String indent) {
    manifest.append(indent).append("selector:\n");
    manifest.append(indent).append("  namespaces: [\"@NAMESPACE@\"]\n");
    manifest.append(indent).append("  labelSelectors: \"@LABELS@\"\n");
  }

  /** Cuts the chosen pod off from all members. It is among them, but still reaches itself. */
  private static void appendTarget(StringBuilder manifest) {
    manifest.append("  target:\n    mode: all\n");
    appendSelector(manifest, "    ");
  }
}
