package godmode.detectors.app.spring;

import godmode.code.libraries.NamePattern;
import godmode.code.program.AnnotationUse;
import godmode.code.program.Invocation;
import godmode.code.program.JavaSource;
import godmode.code.program.StringValue;
import godmode.core.evidence.ConnectionKind;
import godmode.core.fact.SourceLocation;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * How code uses a broker: listeners consume, templates publish, and Spring Cloud Stream bindings
 * follow their interfaces.
 *
 * @param directions each direction with its first place
 * @param declaresBindings whether the code declares its bindings, so that no others exist
 */
record MessagingCode(Map<ConnectionKind, SourceLocation> directions, boolean declaresBindings) {
  private static final Map<String, Set<String>> LISTENERS =
      Map.of(
          "kafka", Set.of("KafkaListener", "KafkaListeners"),
          "rabbitmq", Set.of("RabbitListener", "RabbitListeners"),
          "activemq", Set.of("JmsListener", "JmsListeners"),
          "pulsar", Set.of("PulsarListener", "ReactivePulsarListener"));
  private static final Map<String, Pattern> TEMPLATES =
      Map.of(
          "kafka", Pattern.compile(".*KafkaTemplate|KafkaOperations|KafkaSender"),
          "rabbitmq", Pattern.compile(".*RabbitTemplate|AmqpTemplate|RabbitOperations"),
          "activemq", Pattern.compile("JmsTemplate|JmsMessagingTemplate|JmsOperations"),
          "pulsar", Pattern.compile("(Reactive)?PulsarTemplate"));

  /** Micronaut's producer interfaces, whose methods publish their arguments. */
  private static final Map<String, String> CLIENTS =
      Map.of("kafka", "KafkaClient", "rabbitmq", "RabbitClient", "activemq", "JMSProducer");

  private static final NamePattern SENDING = NamePattern.of("send.*|convert(And)?Send.*");
  private static final NamePattern RECEIVING = NamePattern.of("receive.*");

  /**
   * Scans sources for one broker.
   *
   * @param bound whether Spring Cloud Stream uses this broker here
   */
  static MessagingCode of(Collection<JavaSource> sources, String broker, boolean bound) {
    TreeMap<ConnectionKind, SourceLocation> found = new TreeMap<>();
    boolean declares = false;
    for (JavaSource source : sources) {
      for (AnnotationUse use : source.annotations()) {
        if (LISTENERS.getOrDefault(broker, Set.of()).contains(use.name())) {
          found.putIfAbsent(ConnectionKind.CONSUME, use.at());
        }
        if (use.name().equals(CLIENTS.get(broker))) {
          found.putIfAbsent(ConnectionKind.PUBLISH, use.at());
        }
        if (bound) {
          declares |= use.name().equals("EnableBinding");
          binding(use, found);
        }
      }
      for (Invocation call : source.invocations()) {
        boolean template = TEMPLATES.containsKey(broker) && isTemplate(call.receiver(), broker);
        boolean sends = SENDING.matches(call.method());
        if ((template && sends) || (bound && sends && call.receiver().equals("StreamBridge"))) {
          found.putIfAbsent(ConnectionKind.PUBLISH, call.at());
        } else if (template && RECEIVING.matches(call.method())) {
          found.putIfAbsent(ConnectionKind.CONSUME, call.at());
        }
      }
    }
    return new MessagingCode(found, declares);
  }

  private static boolean isTemplate(String type, String broker) {
    Pattern pattern = TEMPLATES.get(broker);
    return pattern != null && pattern.matcher(type).matches();
  }

  private static void binding(AnnotationUse use, Map<ConnectionKind, SourceLocation> found) {
    switch (use.name()) {
      case "StreamListener", "Input" -> found.putIfAbsent(ConnectionKind.CONSUME, use.at());
      case "Output" -> found.putIfAbsent(ConnectionKind.PUBLISH, use.at());
      case "EnableBinding" -> {
        for (StringValue type : use.all()) {
          boolean both = type.text().equals("Processor");
          if (both || type.text().equals("Sink")) {
            found.putIfAbsent(ConnectionKind.CONSUME, use.at());
          }
          if (both || type.text().equals("Source")) {
            found.putIfAbsent(ConnectionKind.PUBLISH, use.at());
          }
        }
      }
      default -> {
        // No other annotation binds a channel.
      }
    }
  }
}
