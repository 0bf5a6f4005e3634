package godmode.detectors.app.spring;

import godmode.code.libraries.NamePattern;
import godmode.code.program.AnnotationUse;
import godmode.code.program.Invocation;
import godmode.code.program.JavaSource;
import godmode.code.program.StringValue;
import godmode.core.assembly.evidence.ConnectionKind;
import godmode.core.facts.fact.SourceLocation;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How code uses a broker: listeners consume, templates publish, and Spring Cloud Stream bindings
 * follow their interfaces.
 *
 * @param directions whether the code publishes or consumes, each with the first place that shows it
 * @param declaresBindings whether the code declares its bindings, so that no others exist
 */
record MessagingCode(Map<ConnectionKind, SourceLocation> directions, boolean declaresBindings) {
  private static final Map<String, Set<String>> LISTENER_ANNOTATIONS =
      Map.of(
          "kafka", Set.of("KafkaListener", "KafkaListeners"),
          "rabbitmq", Set.of("RabbitListener", "RabbitListeners"),
          "activemq", Set.of("JmsListener", "JmsListeners"),
          "pulsar", Set.of("PulsarListener", "ReactivePulsarListener"));

  /** The names of the classes through which code sends and receives, by broker. */
  private static final Map<String, NamePattern> TEMPLATE_TYPES =
      Map.of(
          "kafka", NamePattern.of(".*KafkaTemplate|KafkaOperations|KafkaSender"),
          "rabbitmq", NamePattern.of(".*RabbitTemplate|AmqpTemplate|RabbitOperations"),
          "activemq", NamePattern.of("JmsTemplate|JmsMessagingTemplate|JmsOperations"),
          "pulsar", NamePattern.of("(Reactive)?PulsarTemplate"));

  /** Micronaut's producer interfaces, whose methods publish their arguments. */
  private static final Map<String, String> PRODUCER_ANNOTATIONS =
      Map.of("kafka", "KafkaClient", "rabbitmq", "RabbitClient", "activemq", "JMSProducer");

  private static final NamePattern SENDING = NamePattern.of("send.*|convert(And)?Send.*");
  private static final NamePattern RECEIVING = NamePattern.of("receive.*");

  /**
   * Scans sources for one broker.
   *
   * @param usesCloudStream whether Spring Cloud Stream uses this broker here
   */
  static MessagingCode of(Collection<JavaSource> sources, String broker, boolean usesCloudStream) {
    TreeMap<ConnectionKind, SourceLocation> directions = new TreeMap<>();
    boolean declaresBindings = false;
    for (JavaSource source : sources) {
      for (AnnotationUse use : source.annotations()) {
        if (LISTENER_ANNOTATIONS.getOrDefault(broker, Set.of()).contains(use.name())) {
          directions.putIfAbsent(ConnectionKind.CONSUME, use.at());
        }
        if (use.name().equals(PRODUCER_ANNOTATIONS.get(broker))) {
          directions.putIfAbsent(ConnectionKind.PUBLISH, use.at());
        }
        // Bindings name no broker, so they count only for the one that Spring Cloud Stream uses.
        if (usesCloudStream) {
          declaresBindings |= use.name().equals("EnableBinding");
          addBindingDirections(use, directions);
        }
      }
      for (Invocation call : source.invocations()) {
        boolean isTemplateCall =
            TEMPLATE_TYPES.containsKey(broker) && isTemplate(call.receiver(), broker);
        boolean sends = SENDING.matches(call.method());
        // StreamBridge is the class through which code sends with Spring Cloud Stream.
        if ((isTemplateCall && sends)
            || (usesCloudStream && sends && call.receiver().equals("StreamBridge"))) {
          directions.putIfAbsent(ConnectionKind.PUBLISH, call.at());
        } else if (isTemplateCall && RECEIVING.matches(call.method())) {
          directions.putIfAbsent(ConnectionKind.CONSUME, call.at());
        }
      }
    }
    return new MessagingCode(directions, declaresBindings);
  }

  private static boolean isTemplate(String type, String broker) {
    NamePattern pattern = TEMPLATE_TYPES.get(broker);
    return pattern != null && pattern.matches(type);
  }

  private static void addBindingDirections(
      AnnotationUse use, Map<ConnectionKind, SourceLocation> directions) {
    switch (use.name()) {
      case "StreamListener", "Input" -> directions.putIfAbsent(ConnectionKind.CONSUME, use.at());
      case "Output" -> directions.putIfAbsent(ConnectionKind.PUBLISH, use.at());
      case "EnableBinding" -> {
        for (StringValue type : use.all()) {
          // Of Spring Cloud Stream's interfaces, Sink has an input, Source an output, and Processor
          // both.
          boolean isProcessor = type.text().equals("Processor");
          if (isProcessor || type.text().equals("Sink")) {
            directions.putIfAbsent(ConnectionKind.CONSUME, use.at());
          }
          if (isProcessor || type.text().equals("Source")) {
            directions.putIfAbsent(ConnectionKind.PUBLISH, use.at());
          }
        }
      }
      default -> {
        // No other annotation binds a channel.
      }
    }
  }
}
