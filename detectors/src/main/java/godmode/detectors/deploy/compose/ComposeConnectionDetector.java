package godmode.detectors.deploy.compose;

import com.google.auto.service.AutoService;
import godmode.core.catalog.Technology;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ComponentSeen;
import godmode.core.evidence.Claim.ConnectionSeen;
import godmode.core.evidence.ComponentType;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ExistenceEvidenceKind;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.detectors.app.address.ConnectionKinds;
import godmode.detectors.deploy.compose.ConnectionTargets.Target;
import godmode.detectors.server.role.ClientFailover;
import godmode.detectors.server.role.ContainerProduct;
import godmode.detectors.server.settings.DatabaseNames;
import godmode.formats.ParsedRepository;
import godmode.formats.compose.ComposeDependency;
import godmode.formats.compose.ComposeLink;
import godmode.formats.settings.RawSetting;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects connections from addresses in the variables, options and mounted files of Compose
 * services. Links and start order give dependencies, which may be the only evidence.
 */
@AutoService(Detector.class)
public final class ComposeConnectionDetector implements Detector {
  /** What is addressed under such a name passes messages on, be it a cache: Celery on Redis. */
  private static final Pattern QUEUE = Pattern.compile("(?i)(^|_)(broker|queue)(_|$)");

  @Override
  public String id() {
    return "compose-connections";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (AnalyzedComposeProject project : AnalyzedComposeProject.of(units, known)) {
      ConnectionTargets targets = new ConnectionTargets(project, known);
      SharedVariableBlocks shared = new SharedVariableBlocks(project, units);
      List<ComposeMembership> clusters =
          project.containers().stream()
              .flatMap(container -> ComposeMembership.shownBy(container, project).stream())
              .toList();
      for (Container container : project.containers()) {
        List<Target> addressed = targets.of(container);
        for (EvidenceSink.Scoped out : project.evidenceSinks(id(), sink, container)) {
          Set<String> once = new HashSet<>();
          for (Target target : addressed) {
            boolean isProven =
                !shared.isOnlyVisible(container, target)
                    && !shared.isIgnored(container, target, addressed);
            connection(
                container,
                target,
                project,
                told(target, addressed, clusters),
                isProven ? once : new HashSet<>(),
                isProven ? out : out.possible());
          }
          log(container, project, out);
          startOrder(container, project, out);
          user(container, project, out);
        }
      }
    }
  }

  /**
   * How many members a container is told of, of the cluster that a target is a member of; empty for
   * what runs alone. A name that stands for all of them is none of the members.
   */
  private static Optional<Integer> told(
      Target target, List<Target> addressed, List<ComposeMembership> clusters) {
    return clusters.stream()
        .filter(cluster -> target.container().filter(cluster.members()::contains).isPresent())
        .findFirst()
        .map(
            cluster ->
                (int)
                    addressed.stream()
                        .flatMap(other -> other.container().stream())
                        .filter(cluster.members()::contains)
                        .distinct()
                        .count());
  }

  private static void connection(
      Container from,
      Target target,
      AnalyzedComposeProject project,
      Optional<Integer> told,
      Set<String> once,
      EvidenceSink.Scoped out) {
    Optional<Technology> own = project.technology(from);
    boolean peer = own.isPresent() && own.equals(target.technology()) && own.get().stateful();
    boolean toJob =
        target.container().map(project::identity).filter(ContainerProduct::isJob).isPresent();
    if (peer || toJob) {
      return; // members of one cluster name each other
    }
    Optional<ComponentType> type =
        target
            .container()
            .flatMap(container -> project.identity(container).type())
            .or(() -> target.technology().map(Technology::type));
    ConnectionKind addressed = ConnectionKinds.between(project.identity(from).type(), type);
    boolean queue = QUEUE.matcher(target.setting().key()).find();
    ConnectionKind kind =
        queue && type.filter(ComponentType.CACHE::equals).isPresent()
            ? ConnectionKind.PUBLISH
            : addressed;
    String protocol =
        target
            .technology()
            .filter(technology -> kind != ConnectionKind.ROUTE)
            .map(Technology::id)
            .orElse(target.address().scheme().startsWith("http") ? "http" : "");
    if (!once.add(target.name() + " " + kind)) {
      return;
    }
    List<ObservedValue<?>> properties = new ArrayList<>();
    if (kind == ConnectionKind.DATA && type.filter(ComponentType.DATABASE::equals).isPresent()) {
      database(from, target).ifPresent(properties::add);
    }
    told.ifPresent(
        count ->
            properties.add(
                ObservedValue.stated(Attributes.KNOWN_MEMBERS, count, target.setting().at())));
    if (kind != ConnectionKind.ROUTE && own.isEmpty()) {
      ClientFailover.Endpoint endpoint =
          told.filter(count -> count == 1).isPresent()
              ? ClientFailover.Endpoint.ONE_MEMBER
              : ClientFailover.Endpoint.UNKNOWN;
      target
          .technology()
          .flatMap(store -> ClientFailover.of(store, target.setting(), from.settings(), endpoint))
          .ifPresent(properties::add);
    }
    ConnectionSeen claim =
        new ConnectionSeen(from.name(), target.name(), kind, protocol, properties);
    if (target.isInferred() && target.technology().isPresent()) {
      out.inferred(claim, target.setting().at());
    } else {
      out.stated(claim, target.setting().at());
    }
  }

  /** The database of the address itself, else of the one variable beside it that names one. */
  private static Optional<ObservedValue<String>> database(Container from, Target target) {
    RawSetting setting = target.setting();
    if (!target.address().database().isEmpty()) {
      return Optional.of(
          ObservedValue.stated(Attributes.DATABASE, target.address().database(), setting.at()));
    }
    return DatabaseNames.beside(setting, from.settings())
        .map(named -> ObservedValue.stated(Attributes.DATABASE, named.value(), named.at()));
  }

  private static void startOrder(
      Container from, AnalyzedComposeProject project, EvidenceSink.Scoped out) {
    Set<String> once = new HashSet<>();
    for (ComposeLink link : from.service().links()) {
      dependency(from, link.service(), link.place(), project, once, out);
    }
    for (ComposeDependency other : from.service().dependsOn()) {
      dependency(from, other.service(), other.place(), project, once, out);
    }
  }

  private static void dependency(
      Container from,
      String other,
      SourceLocation at,
      AnalyzedComposeProject project,
      Set<String> once,
      EvidenceSink.Scoped out) {
    boolean counts =
        project
            .named(other)
            .filter(there -> !there.name().equals(from.name()))
            .filter(there -> !project.identity(there).isJob())
            .isPresent();
    if (counts && once.add(other)) {
      out.stated(
          new ConnectionSeen(from.name(), other, ConnectionKind.DEPENDENCY, "", List.of()), at);
    }
  }

  /**
   * A logging driver with an address. The Docker daemon opens the connection, so {@code localhost}
   * is a port that another container publishes; fluentd's is 24224 by default.
   */
  private static void log(Container from, AnalyzedComposeProject project, EvidenceSink.Scoped out) {
    Optional<ConfigNode> driver = from.service().tree().get("logging.driver");
    Optional<ConfigNode> written =
        Stream.of("fluentd-address", "gelf-address", "syslog-address")
            .flatMap(
                key ->
                    from.service().tree().get("logging.options").flatMap(o -> o.at(key)).stream())
            .findFirst();
    String standard =
        driver.filter(name -> name.written().equals("fluentd")).isPresent()
            ? "localhost:24224"
            : "";
    String address = written.map(ConfigNode::written).orElse(standard);
    SourceLocation at = written.or(() -> driver).map(ConfigNode::place).orElse(from.at());
    project
        .listening(address)
        .filter(there -> !there.name().equals(from.name()))
        .ifPresent(
            there -> {
              String protocol = driver.map(ConfigNode::written).orElse("");
              out.stated(
                  new ConnectionSeen(
                      from.name(), there.name(), ConnectionKind.LOG, protocol, List.of()),
                  at);
              if (project.technology(there).isEmpty()) {
                out.inferred(
                    new ComponentSeen(
                        there.name(),
                        Optional.of(ComponentType.LOGGING),
                        Optional.of(protocol).filter("fluentd"::equals),
                        ExistenceEvidenceKind.DEPLOYED),
                    at);
              }
            });
  }

  private static void user(
      Container container, AnalyzedComposeProject project, EvidenceSink.Scoped out) {
    if (project.identity(container).isJob()) {
      return;
    }
    container.service().ports().stream()
        .filter(port -> port.protocol().equals("tcp"))
        .findFirst()
        .ifPresent(
            port ->
                out.stated(
                    new ConnectionSeen(
                        "actor:user", container.name(), ConnectionKind.USER, "", List.of()),
                    port.place()));
  }
}
