package godmode.detectors.app.spring;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ConnectionSeen;
import godmode.core.evidence.ConnectionKind;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.core.vocabulary.WriteAcknowledgment;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.build.Dependency;
import godmode.formats.properties.Property;
import godmode.formats.yaml.ConfigNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the brokers of an application. Consumer settings, producer settings and Spring Cloud Stream
 * bindings show the direction.
 *
 * <p>With only an address, the application is inferred to publish, because a consumer also needs a
 * group, a binding or code.
 *
 * <p>Spring Cloud's own traffic is not application messaging: the configuration bus, the metrics of
 * Hystrix and Turbine, and Sleuth's traces, which Zipkin consumes.
 */
@AutoService(Detector.class)
public final class MessagingDetector implements Detector {
  /**
   * Spring's settings for a broker.
   *
   * @param addresses the keys of its address
   * @param consuming key prefixes that only consumers set; listener options do not count, because
   *     publishers copy them too
   * @param publishing key prefixes that only publishers set
   */
  private record Broker(
      String technology,
      Pattern dependency,
      Pattern stream,
      List<String> addresses,
      List<String> consuming,
      List<String> publishing) {}

  private static final List<Broker> BROKERS =
      List.of(
          new Broker(
              "kafka",
              Pattern.compile(".*kafka.*"),
              Pattern.compile(".*(stream|bus)[-a-z]*-kafka.*"),
              List.of(
                  "spring.kafka.bootstrap-servers",
                  "spring.kafka.producer.bootstrap-servers",
                  "spring.kafka.consumer.bootstrap-servers",
                  "spring.kafka.streams.bootstrap-servers",
                  "spring.cloud.stream.kafka.binder.brokers"),
              List.of("spring.kafka.consumer.group-id"),
              List.of("spring.kafka.producer.")),
          new Broker(
              "rabbitmq",
              Pattern.compile(".*(amqp|rabbit).*"),
              Pattern.compile(".*(stream|bus)[-a-z]*-(rabbit|amqp).*"),
              List.of("spring.rabbitmq.addresses", "spring.rabbitmq.host"),
              List.of(),
              List.of("spring.rabbitmq.template.exchange", "spring.rabbitmq.template.routing-key")),
          new Broker(
              "activemq",
              Pattern.compile(".*(activemq|artemis|jms).*"),
              Pattern.compile("none"),
              List.of(
                  "spring.activemq.broker-url", "spring.artemis.broker-url", "spring.artemis.host"),
              List.of(),
              List.of("spring.jms.template.default-destination")),
          new Broker(
              "pulsar",
              Pattern.compile(".*pulsar.*"),
              Pattern.compile(".*stream[-a-z]*-pulsar.*"),
              List.of("spring.pulsar.client.service-url"),
              List.of("spring.pulsar.consumer.subscription."),
              List.of("spring.pulsar.producer.")));

  /** The libraries by which Spring Cloud itself uses a broker, by direction. */
  private static final Map<ConnectionKind, Pattern> OWN_TRAFFIC =
      new TreeMap<>(
          Map.of(
              ConnectionKind.CONFIG,
              Pattern.compile(".*:spring-cloud(-starter)?-bus-.*"),
              ConnectionKind.METRICS,
              Pattern.compile(".*:spring-cloud-.*(hystrix|turbine)-(stream|amqp).*"),
              ConnectionKind.TRACE,
              Pattern.compile(".*:spring-cloud-(starter-)?sleuth-stream"),
              ConnectionKind.CONSUME,
              Pattern.compile(".*:(spring-cloud-sleuth-zipkin-stream|zipkin-.*collector-.*)")));

  /** Each of those libraries has one of these words in its name. */
  private static final List<String> PARTS = List.of(":spring-cloud-", ":zipkin-");

  /** Clients that applications use; the stream binder is also what Hystrix and Turbine need. */
  private static final Pattern CLIENT =
      Pattern.compile(
          ".*:(spring-boot-starter-(amqp|kafka|activemq|artemis|pulsar)|spring-(rabbit|kafka|jms|"
              + "pulsar|amqp|integration-.*)|amqp-client|kafka-.*|activemq-.*|artemis-.*|"
              + "reactor-(kafka|rabbitmq)|spring-cloud-function-.*)");

  private static final Pattern BOOTSTRAP = Pattern.compile(".*[.-]bootstrap-?servers?");

  private static final Pattern INPUT =
      Pattern.compile("spring\\.cloud\\.stream\\.bindings\\.(input|.*-in-\\d+)\\..*");
  private static final Pattern OUTPUT =
      Pattern.compile("spring\\.cloud\\.stream\\.bindings\\.(output|.*-out-\\d+)\\..*");

  private static final List<String> ACKS =
      List.of(
          "spring.kafka.producer.acks",
          "spring.kafka.producer.properties.acks",
          "spring.kafka.properties.acks",
          "spring.cloud.stream.kafka.binder.required-acks",
          "spring.cloud.stream.kafka.binder.producer-properties.acks");

  @Override
  public String id() {
    return "spring-messaging";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    ModuleSources sources = ModuleSources.of(units);
    for (ApplicationProfile perspective : ApplicationProfiles.of(units)) {
      for (Broker broker : BROKERS) {
        broker(perspective, broker, sources, known, perspective.sink(id(), sink));
      }
    }
  }

  private static void broker(
      ApplicationProfile perspective,
      Broker broker,
      ModuleSources sources,
      TechnologyLookup known,
      EvidenceSink.Scoped sink) {
    List<ConfigNode> addresses = new ArrayList<>();
    for (String key : broker.addresses()) {
      if (addresses.isEmpty()) {
        addresses.addAll(perspective.list(key));
      }
    }
    boolean isOneList = !addresses.isEmpty();
    if (!isOneList) {
      addresses.addAll(ownKeys(perspective, broker));
    }
    addresses.removeIf(at -> !perspective.uses(at.place(), broker.dependency()));
    Map<ConnectionKind, SourceLocation> directions = directions(perspective, broker, sources);
    if (addresses.isEmpty()) {
      boolean addressed =
          broker.addresses().stream()
              .anyMatch(key -> !perspective.configuration().list(key).isEmpty());
      if (!addressed) {
        // The address is the client's default, or comes from the deployment.
        directions.forEach(
            (kind, at) ->
                sink.stated(
                    new ConnectionSeen(
                        perspective.module().id(),
                        "tech:" + broker.technology(),
                        kind,
                        broker.technology(),
                        List.of()),
                    at));
        if (directions.isEmpty() && perspective.base().isEmpty()) {
          ownTraffic(perspective, broker, sink);
        }
      }
      return;
    }
    if (isOneList) {
      List<String> hosts =
          addresses.stream()
              .flatMap(it -> address(perspective, broker, it).hosts().stream())
              .toList();
      perspective.oneCluster(sink, hosts, addresses.get(0).place());
    }
    for (ConfigNode address : addresses) {
      ConnectionString hosts =
          ApplicationProfile.withDefaultPort(
              address(perspective, broker, address), known, broker.technology());
      if (directions.isEmpty()) {
        for (ConnectionKind kind : likely(perspective, broker)) {
          perspective.inferred(sink, known, broker.technology(), hosts, kind, address.place());
        }
      }
      if (!directions.isEmpty()) {
        perspective.runningAt(sink, known, broker.technology(), hosts, address.place());
      }
      directions.forEach(
          (kind, at) ->
              perspective.connectOrSearch(
                  sink,
                  broker.technology(),
                  hosts,
                  kind,
                  at,
                  kind == ConnectionKind.PUBLISH && broker.technology().equals("kafka")
                      ? acknowledged(perspective)
                      : new ObservedValue<?>[0]));
    }
  }

  /** The producer's {@code acks}, if it is set. */
  private static ObservedValue<?>[] acknowledged(ApplicationProfile perspective) {
    for (String key : ACKS) {
      Optional<ConfigNode> acks = perspective.configuration().get(key).filter(ConfigNode::isScalar);
      if (acks.isPresent()) {
        SourceLocation at = acks.get().place();
        WriteAcknowledgment by =
            switch (acks.get().written().strip()) {
              case "0" -> WriteAcknowledgment.NONE;
              case "1" -> WriteAcknowledgment.LEADER;
              case "all", "-1" -> WriteAcknowledgment.ALL;
              default -> null;
            };
        return by == null
            ? new ObservedValue<?>[0]
            : new ObservedValue<?>[] {ObservedValue.stated(Attributes.ACKNOWLEDGED_BY, by, at)};
      }
    }
    return new ObservedValue<?>[0];
  }

  /** Custom keys that end in a client option, for applications that create their own clients. */
  private static List<ConfigNode> ownKeys(ApplicationProfile perspective, Broker broker) {
    if (!broker.technology().equals("kafka")
        || !perspective.module().dependsOn(broker.dependency())) {
      return List.of();
    }
    return perspective.settings().stream()
        .filter(setting -> BOOTSTRAP.matcher(setting.key()).matches())
        .flatMap(setting -> perspective.list(setting.key()).stream())
        .toList();
  }

  /** Spring Cloud's own traffic needs no setting if the broker has its default address. */
  private static void ownTraffic(
      ApplicationProfile perspective, Broker broker, EvidenceSink.Scoped sink) {
    List<Dependency> parts =
        perspective.module().dependencies().stream()
            .filter(found -> PARTS.stream().anyMatch(found.coordinate()::contains))
            .toList();
    OWN_TRAFFIC.forEach(
        (kind, dependency) ->
            parts.stream()
                .filter(found -> dependency.matcher(found.coordinate()).matches())
                .filter(found -> isOver(found, broker, perspective))
                .findFirst()
                .ifPresent(
                    found ->
                        sink.inferred(
                            new ConnectionSeen(
                                perspective.module().id(),
                                "tech:" + broker.technology(),
                                kind,
                                broker.technology(),
                                List.of()),
                            found.at())));
  }

  /** Whether a Spring Cloud library uses this broker, judged by its name or else by the binder. */
  private static boolean isOver(Dependency part, Broker broker, ApplicationProfile perspective) {
    boolean namesOne =
        BROKERS.stream().anyMatch(one -> one.stream().matcher(part.coordinate()).matches());
    return namesOne
        ? broker.stream().matcher(part.coordinate()).matches()
        : perspective.module().dependsOn(broker.stream());
  }

  /** The likely directions if the settings show none. */
  private static List<ConnectionKind> likely(ApplicationProfile perspective, Broker broker) {
    Set<ConnectionKind> own = new TreeSet<>();
    OWN_TRAFFIC.forEach(
        (kind, part) -> {
          if (perspective.module().dependsOn(part)) {
            own.add(kind);
          }
        });
    Optional<String> sender =
        perspective
            .configuration()
            .text("spring.zipkin.sender.type")
            .filter(type -> BROKERS.stream().anyMatch(one -> one.technology().startsWith(type)));
    if (sender.filter(broker.technology()::startsWith).isPresent()) {
      own.add(ConnectionKind.TRACE);
    } else if (sender.isPresent() && own.isEmpty() && !perspective.module().dependsOn(CLIENT)) {
      return List.of(); // the library is there for traces, which go over another broker
    }
    return own.isEmpty() || perspective.module().dependsOn(CLIENT)
        ? List.of(ConnectionKind.PUBLISH)
        : List.copyOf(own);
  }

  private static ConnectionString address(
      ApplicationProfile perspective, Broker broker, ConfigNode written) {
    String text = written.written().replaceFirst("^failover:\\(?", "").replaceFirst("\\).*$", "");
    String lastKey = broker.addresses().get(broker.addresses().size() - 1);
    return text.contains("//") ? ConnectionString.ofUrl(text) : perspective.hosts(lastKey, text);
  }

  /** Code takes precedence, because bindings that appear only in settings are often copied. */
  private static Map<ConnectionKind, SourceLocation> directions(
      ApplicationProfile perspective, Broker broker, ModuleSources sources) {
    String id = broker.technology();
    boolean bound = perspective.module().dependsOn(broker.stream());
    MessagingCode own = MessagingCode.of(sources.of(perspective.module()), id, bound);
    MessagingCode code =
        own.directions().isEmpty()
            ? MessagingCode.of(sources.withLibraries(perspective.module()), id, bound)
            : own;
    TreeMap<ConnectionKind, SourceLocation> found = new TreeMap<>(code.directions());
    first(perspective, broker, broker.consuming())
        .ifPresent(at -> found.putIfAbsent(ConnectionKind.CONSUME, at));
    first(perspective, broker, broker.publishing())
        .ifPresent(at -> found.putIfAbsent(ConnectionKind.PUBLISH, at));
    if (bound && !code.declaresBindings()) {
      for (Property setting : perspective.configuration().settings()) {
        if (INPUT.matcher(setting.key()).matches()) {
          found.putIfAbsent(ConnectionKind.CONSUME, setting.keyPlace());
        } else if (OUTPUT.matcher(setting.key()).matches()) {
          found.putIfAbsent(ConnectionKind.PUBLISH, setting.keyPlace());
        }
      }
    }
    return found;
  }

  private static Optional<SourceLocation> first(
      ApplicationProfile perspective, Broker broker, List<String> prefixes) {
    return prefixes.stream()
        .flatMap(prefix -> perspective.configuration().below(prefix).stream())
        .map(Property::keyPlace)
        .filter(at -> perspective.uses(at, broker.dependency()))
        .min(Comparator.naturalOrder());
  }
}
