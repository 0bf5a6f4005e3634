package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.AttributeSeen;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.UpdateOrder;
import godmode.detectors.Detector;
import godmode.detectors.app.modules.Modules;
import godmode.detectors.server.workload.CeleryRedisQueues;
import godmode.detectors.server.workload.ConnectionLimits;
import godmode.detectors.server.workload.EmbeddedSchedulers;
import godmode.detectors.server.workload.LoopbackAdvertisedAddresses;
import godmode.detectors.server.workload.MemorySizes;
import godmode.detectors.server.workload.PoolAndSchedulerScanner;
import godmode.detectors.server.workload.ProxyRetries;
import godmode.detectors.server.workload.UnreplicatedImages;
import godmode.formats.ParsedRepository;
import godmode.formats.compose.ComposeMount;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects containers that run their own scheduler, advertise an address to clients, or limit
 * connections.
 */
@AutoService(Detector.class)
public final class SchedulerAndListenerSettingsDetector implements Detector {
  @Override
  public String id() {
    return "compose-workloads";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    Modules modules = Modules.of(units);
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      Map<String, Set<Integer>> ports = ports(project, new ConnectionTargets(project, known));
      for (Container container : project.containers()) {
        if (!project.identity(container).isJob()) {
          List<ObservedValue<?>> observed = observed(project, ports, container);
          container
              .service()
              .build()
              .flatMap(
                  build ->
                      modules
                          .builtInto(build)
                          .or(() -> build.context().text().flatMap(modules::in)))
              .map(module -> PoolAndSchedulerScanner.of(module, units))
              .ifPresent(observed::addAll);
          for (EvidenceSink.Scoped out : project.evidenceSinks(id(), sink, container)) {
            observed.forEach(one -> out.stated(new AttributeSeen(container.name(), one), one.at()));
          }
        }
      }
    }
  }

  private static List<ObservedValue<?>> observed(
      AnalyzedComposeProject project, Map<String, Set<Integer>> ports, Container container) {
    List<ObservedValue<?>> observed = new ArrayList<>();
    SourceLocation command =
        container.service().command().map(ConfigNode::place).orElseGet(container::imageAt);
    EmbeddedSchedulers.in(container.words())
        .map(what -> ObservedValue.stated(Attributes.EMBEDDED_SCHEDULER, what, command))
        .ifPresent(observed::add);
    EmbeddedSchedulers.processes(container.words())
        .map(number -> ObservedValue.stated(Attributes.PROCESSES, number, command))
        .ifPresent(observed::add);
    ConnectionLimits.pool(container.settings()).ifPresent(observed::add);
    observed.addAll(CeleryRedisQueues.in(container.settings()));
    ProxyRetries.in(container.settings()).ifPresent(observed::add);
    memory(container).forEach(observed::add);
    if (UnreplicatedImages.isAlone(container.image())) {
      volume(container).forEach(observed::add);
    }
    String technology = project.technology(container).map(Technology::id).orElse("");
    if (!technology.isEmpty()) {
      LoopbackAdvertisedAddresses.unreachable(
              technology,
              withHealthcheck(container),
              ports.getOrDefault(container.name(), Set.of()))
          .ifPresent(observed::add);
      ConnectionLimits.of(technology, container.settings(), container.imageAt())
          .ifPresent(observed::add);
    }
    return observed;
  }

  /**
   * The volume that several containers of one database use, always or while Swarm updates it. What
   * runs once on each node has a volume of its own there.
   */
  private static List<ObservedValue<?>> volume(Container container) {
    ConfigNode tree = container.service().tree();
    Optional<ComposeMount> volume =
        container.service().volumes().stream()
            .filter(mount -> mount.type().equals("volume") && !mount.source().isEmpty())
            .filter(mount -> !mount.source().contains("{"))
            .findFirst();
    boolean spread =
        container.service().isGlobal()
            || tree.get("deploy.placement.max_replicas_per_node").isPresent();
    Optional<ConfigNode> order = tree.get("deploy.update_config.order");
    boolean several =
        container.service().replicas().stream()
            .anyMatch(number -> number.number().filter(n -> n > 1).isPresent());
    boolean overlaps = order.filter(o -> o.written().equals("start-first")).isPresent();
    if (volume.isEmpty() || spread || !(several || overlaps)) {
      return List.of();
    }
    SourceLocation at = volume.get().place();
    return List.of(
        ObservedValue.stated(Attributes.SHARED_CLAIM, volume.get().source(), at),
        ObservedValue.stated(
            Attributes.UPDATE_ORDER,
            overlaps ? UpdateOrder.OVERLAP : UpdateOrder.STOP_FIRST,
            order.map(ConfigNode::place).orElse(at)));
  }

  /** The memory that the process reserves, if its container has a limit. */
  private static List<ObservedValue<?>> memory(Container container) {
    Optional<ObservedValue<Integer>> limit =
        Stream.of("deploy.resources.limits.memory", "mem_limit")
            .flatMap(path -> container.service().tree().get(path).stream())
            .flatMap(value -> MemorySizes.limit(value.written(), value.place()).stream())
            .findFirst();
    Optional<ObservedValue<Integer>> own =
        limit.isPresent() ? MemorySizes.own(container.settings()) : Optional.empty();
    return own.isPresent() ? List.of(limit.get(), own.get()) : List.of();
  }

  /** Health checks initiate replica sets, too. */
  private static List<RawSetting> withHealthcheck(Container container) {
    List<RawSetting> settings = new ArrayList<>(container.settings());
    container
        .service()
        .tree()
        .get("healthcheck.test")
        .ifPresent(
            test -> settings.add(new RawSetting("healthcheck", test.toString(), test.place())));
    return settings;
  }

  /** The ports at which containers connect to others, by the name of the server. */
  private static Map<String, Set<Integer>> ports(
      AnalyzedComposeProject project, ConnectionTargets targets) {
    Map<String, Set<Integer>> ports = new TreeMap<>();
    for (Container client : project.containers()) {
      targets.of(client).stream()
          // Such a client of MongoDB ignores the addresses of the replica set.
          .filter(target -> !target.setting().value().contains("directConnection=true"))
          .filter(target -> target.address().port().matches("\\d{1,5}"))
          .filter(target -> target.container().filter(server -> !isOnHost(server)).isPresent())
          .forEach(
              target ->
                  ports
                      .computeIfAbsent(target.name(), unused -> new TreeSet<>())
                      .add(Integer.valueOf(target.address().port())));
    }
    return ports;
  }

  private static boolean isOnHost(Container server) {
    return server.service().networkMode().filter(mode -> mode.written().equals("host")).isPresent();
  }
}
