package godmode.flows.messages;

import godmode.code.program.AnnotationUse;
import godmode.code.program.JavaType;
import godmode.code.program.JavaType.Method;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.flows.ModuleSettings;
import godmode.flows.TracedMethod;
import godmode.flows.trace.TypeReference;
import godmode.formats.properties.Property;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Determines what happens to a message when its listener throws, for each messaging library. */
record ListenerErrorPolicies(TracedMethod method, AnnotationUse listener) {
  private static final String AT_FIRST = "dropped after the first failure";
  private static final String HANDLER = "an error handler";
  private static final Pattern POLICY =
      Pattern.compile("dead-letter-exchange|x-dead-letter|delivery-limit");

  /** What happens to the message; empty if unanalyzed code or settings decide it. */
  Optional<String> fate() {
    return switch (listener.name()) {
      case "KafkaListener" -> Optional.of(kafka());
      case "RabbitListener" -> rabbit();
      default -> stream();
    };
  }

  private String kafka() {
    if (method.method().has("RetryableTopic") || method.type().has("RetryableTopic")) {
      return "a retry topic";
    }
    return isHandled("kafka") ? HANDLER : "dropped after 10 attempts";
  }

  /** A message goes back to its queue, unless it is rejected, at once or after some retries. */
  private Optional<String> rabbit() {
    if (isHandled("rabbit") || !rabbitMode(method, listener).isEmpty()) {
      return Optional.of(HANDLER);
    }
    boolean retried = rabbit(method, "retry.enabled").filter("true"::equals).isPresent();
    boolean rejected =
        rabbit(method, "default-requeue-rejected").filter("false"::equals).isPresent()
            || method.anyInModule(
                code ->
                    code.calls("setDefaultRequeueRejected", 1)
                        && code.last().text().equals("false"));
    if (hasDeadLetters()) {
      return Optional.of("a dead-letter exchange").filter(unused -> retried || rejected);
    }
    String attempts =
        "dropped after " + rabbit(method, "retry.max-attempts").orElse("3") + " attempts";
    return retried || rejected
        ? Optional.of(retried ? attempts : AT_FIRST).filter(unused -> declaresQueues())
        : Optional.of("redelivered immediately and indefinitely");
  }

  private static Optional<String> rabbit(TracedMethod method, String key) {
    return method
        .setting("spring.rabbitmq.listener.simple." + key)
        .or(() -> method.setting("spring.rabbitmq.listener.direct." + key));
  }

  /** The acknowledge mode of a RabbitMQ listener; empty if it is not configured. */
  static String rabbitMode(TracedMethod method, AnnotationUse listener) {
    String mode = listener.text("ackMode").or(() -> rabbit(method, "acknowledge-mode")).orElse("");
    return listener.name().equals("RabbitListener") ? mode.toLowerCase(Locale.ROOT) : "";
  }

  /** Whether the module declares its queues of RabbitMQ. */
  private boolean declaresQueues() {
    return !listener.first("queuesToDeclare", "bindings").isEmpty()
        || method.anyInModule(
            code ->
                code.is(Kind.NAME, "QueueBuilder")
                    || (code.is(Kind.NEW) && code.type().equals("Queue")));
  }

  private boolean hasDeadLetters() {
    return says("dead-letters")
        || ModuleSettings.of(method.repository())
            .isWritten(POLICY, "json", "yaml", "yml", "conf", "tf", "properties", "sh", "ts");
  }

  private Optional<String> stream() {
    if (isHandled("stream")) {
      return Optional.of(HANDLER);
    }
    List<Property> settings = method.settings("spring.cloud.stream");
    for (Property setting : settings) {
      String key = setting.key().toLowerCase(Locale.ROOT).replace("-", "");
      if (key.matches(".*(enabledlq|autobinddlq|republishtodlq|dlqname)")
          && !setting.value().text().equals(Optional.of("false"))) {
        return Optional.of("a dead-letter queue");
      }
      if (key.matches(".*(errorhandlerdefinition|requeuerejected|maxattempts|deadletter\\w*)")) {
        return Optional.empty();
      }
    }
    return Optional.of("dropped after 3 attempts").filter(unused -> !settings.isEmpty());
  }

  private boolean isHandled(String library) {
    return !listener.first("errorHandler", "containerFactory").isEmpty()
        || says("error-handling")
        || says(library + "-error-handling");
  }

  private boolean says(String meaning) {
    return names().stream().anyMatch(name -> MessagingAnalysisHelpers.NAMES.matches(meaning, name));
  }

  /** The names and texts in each module that has listeners, read once. */
  private record Names(Map<String, Set<String>> byFolder) {}

  /**
   * All imports, return types, called names and string literals of the module and its libraries.
   */
  private Set<String> names() {
    return method
        .repository()
        .shared(Names.class, units -> new Names(new ConcurrentHashMap<>()))
        .byFolder()
        .computeIfAbsent(method.type().folder(), unused -> readNames());
  }

  private Set<String> readNames() {
    Set<String> found = new HashSet<>();
    for (JavaType type : method.visibleTypes()) {
      found.addAll(type.imports().keySet());
      for (AstNode body : type.bodies()) {
        body.walk(code -> found.add(code.is(Kind.NAME, Kind.LOCAL) ? code.type() : code.text()));
      }
      for (Method each : type.methods()) {
        found.add(new TypeReference(each.result(), type).simple());
        each.annotations().forEach(use -> use.all().forEach(value -> found.add(value.text())));
      }
    }
    return found;
  }
}
