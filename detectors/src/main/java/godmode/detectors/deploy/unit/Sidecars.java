package godmode.detectors.deploy.unit;

import godmode.detectors.server.role.ProductFromNames;
import java.util.Locale;
import java.util.regex.Pattern;

/** Containers that serve the container beside them: proxies, exporters, log shippers. */
public final class Sidecars {

  /**
   * Matches the container and image names of common sidecars, such as {@code istio-proxy} or {@code
   * redis-exporter}.
   */
  private static final Pattern SIDECAR_NAME =
      Pattern.compile(
          "istio-proxy|linkerd-proxy|envoy(-sidecar|-proxy)?|.*-?exporter.*|cloud-?sql-proxy.*"
              + "|fluent-?bit.*|fluentd.*|filebeat.*|promtail.*|vector|vault-agent.*|jaeger-agent"
              + "|otel-(agent|collector)|opentelemetry-collector.*|.*config-?reloader.*|telegraf"
              + "|oauth2?-proxy.*|git-sync.*|datadog-agent|daprd|consul-(dataplane|connect).*"
              + "|metricbeat.*|xray-daemon.*|aws-xray.*|rbac-proxy|kube-rbac-proxy.*");

  private Sidecars() {}

  /** Whether a container of that name and image is not what its unit is for. */
  public static boolean isSidecar(String containerName, String image) {
    return matches(containerName) || matches(ProductFromNames.imageName(image));
  }

  private static boolean matches(String name) {
    return SIDECAR_NAME.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }
}
