package godmode.detectors.deploy.kubernetes;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.kubernetes.KubernetesObject;
import godmode.formats.kubernetes.KubernetesObjects;
import godmode.formats.kubernetes.PodSpecs;
import godmode.formats.yaml.ConfigNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Detects how long a store's members may take to start, respond and stop before they are killed.
 * The defaults are those of the API reference: a period of 10 s, three failures, and 30 s to stop.
 */
@AutoService(Detector.class)
public final class LifecycleTimeoutsDetector implements Detector {
  private static final long PERIOD = 10;
  private static final long FAILURES = 3;
  private static final long GRACE = 30;

  @Override
  public String id() {
    return "kubernetes-lifetimes";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (KubernetesObjects unit : units.of(KubernetesObjects.class)) {
      ObjectReferenceResolver cluster = ObjectReferenceResolver.around(unit, units, known);
      EvidenceSink.Scoped out = sink.of(id(), unit.source());
      for (KubernetesObject object : unit.objects()) {
        cluster
            .workload(object)
            .filter(workload -> !workload.isJob() && workload.isStateful())
            .ifPresent(
                workload -> {
                  if (workload.keepsState()) {
                    start(workload).ifPresent(observed -> report(workload, observed, out));
                    hastyProbe(workload).ifPresent(observed -> report(workload, observed, out));
                  }
                  report(workload, stop(object), out);
                });
      }
    }
  }

  /**
   * How long an unresponsive container is tolerated after its start. An open port proves nothing,
   * because many servers listen while they recover.
   */
  private static Optional<ObservedValue<Duration>> start(Workload workload) {
    Optional<ConfigNode> liveness =
        workload
            .container()
            .at("livenessProbe")
            .filter(ConfigNode::isMapping)
            .filter(probe -> probe.at("tcpSocket").isEmpty() && !ignoresServer(probe));
    Optional<ConfigNode> startup =
        workload.container().at("startupProbe").filter(ConfigNode::isMapping);
    return liveness.map(
        probe ->
            ObservedValue.stated(
                Attributes.LIVENESS_DEADLINE,
                Duration.ofSeconds(
                    seconds(probe) + startup.map(LifecycleTimeoutsDetector::seconds).orElse(0L)),
                probe.place()));
  }

  /** A command that only looks at files, processes or ports succeeds during a recovery. */
  private static boolean ignoresServer(ConfigNode probe) {
    String command =
        probe.get("exec.command").map(ConfigNode::items).orElse(List.of()).stream()
            .map(ConfigNode::written)
            .collect(Collectors.joining(" "));
    return command
        .strip()
        .matches(
            "(\\S*sh -c )?(\\S*/)?(ls|true|cat|echo|test|stat|pgrep|pidof|ps|nc -z)( [^|;&$`]*)?");
  }

  private static long seconds(ConfigNode probe) {
    return number(probe, "initialDelaySeconds", 0)
        + number(probe, "periodSeconds", PERIOD) * number(probe, "failureThreshold", FAILURES);
  }

  private static long number(ConfigNode probe, String field, long standard) {
    return probe
        .at(field)
        .flatMap(ConfigNode::number)
        .filter(n -> n >= 0 && n < 1_000_000)
        .orElse(standard);
  }

  private static ObservedValue<Duration> stop(KubernetesObject object) {
    Optional<ConfigNode> written =
        PodSpecs.of(object).flatMap(spec -> spec.at("terminationGracePeriodSeconds"));
    Optional<Long> seconds =
        written.flatMap(ConfigNode::number).filter(n -> n >= 0 && n < 100_000_000);
    return seconds.isPresent()
        ? ObservedValue.stated(
            Attributes.SHUTDOWN_GRACE, Duration.ofSeconds(seconds.get()), written.get().place())
        : ObservedValue.byDefault(
            Attributes.SHUTDOWN_GRACE, Duration.ofSeconds(GRACE), object.at());
  }

  private static void report(
      Workload workload, ObservedValue<?> observed, EvidenceSink.Scoped out) {
    out.stated(new AttributeSeen(workload.name(), observed), observed.at());
  }

  /**
   * The command of a liveness probe with a one-second timeout, which is the default (API reference,
   * Probe).
   */
  private static Optional<ObservedValue<String>> hastyProbe(Workload store) {
    ConfigNode container = store.container();
    return container.get("livenessProbe.exec.command").stream()
        .filter(command -> container.text("livenessProbe.timeoutSeconds").orElse("1").equals("1"))
        .flatMap(command -> command.items().stream())
        .filter(word -> !word.written().matches("(.*/)?(ba)?sh|-\\w*"))
        .findFirst()
        .map(
            word ->
                ObservedValue.stated(
                    Attributes.SHORT_TIMEOUT_PROBE,
                    word.written().strip().split("\\s", 2)[0],
                    word.place()));
  }
}
