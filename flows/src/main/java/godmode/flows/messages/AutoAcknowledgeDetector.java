package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.code.program.AnnotationUse;
import godmode.code.syntax.AstNode;
import godmode.code.syntax.AstNode.Kind;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.MessageAckTiming;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.MessageListeners;
import godmode.flows.TracedMethod;
import godmode.flows.trace.AstNodeContext;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds clients that automatically acknowledge unprocessed messages: RabbitMQ on delivery, and
 * Kafka when a failing record closes the consumer.
 */
@AutoService(Detector.class)
public final class AutoAcknowledgeDetector extends JavaCodeDetector {
  public AutoAcknowledgeDetector() {
    super("java-automatic-commits");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    CodeFlowMatch flow = method.flow(CodeFlowKind.ACKNOWLEDGEMENT);
    Optional<AstNode> consumed = method.first(code -> isUnawaited(method, code));
    if (consumed.isPresent()) {
      String step = "{} has each message acknowledged on delivery";
      return Stream.of(AckBeforeAsyncProcessingDetector.early(flow, step, consumed.get().at()));
    }
    Optional<AnnotationUse> listener =
        MessageListeners.of(method)
            .filter(use -> ListenerErrorPolicies.rabbitMode(method, use).equals("none"));
    if (listener.isPresent()) {
      AckBeforeAsyncProcessingDetector.early(flow, "nothing waits for {}", listener.get().at());
      return MessagingAnalysisHelpers.work(method).stream()
          .limit(1)
          .map(work -> flow.steps(work.steps()));
    }
    Optional<AstNode> loop = method.first(code -> isClosedByFailure(method, code));
    if (loop.isEmpty()) {
      return Stream.empty();
    }
    return AstNodeContext.in(method.type(), AutoAcknowledgeDetector::isAutomatic).stream()
        .limit(1)
        .map(setting -> flow.step("the consumer commits automatically", setting.code()))
        .map(begun -> begun.fact(Attributes.ACKNOWLEDGED, MessageAckTiming.AT_A_FAILURE))
        .map(begun -> begun.step("{} polls until a record fails, and closes it", loop.get()));
  }

  /** {@code basicConsume(queue, true, …)}, unless the queue ends with the connection. */
  private static boolean isUnawaited(TracedMethod method, AstNode code) {
    return code.calls("basicConsume")
        && code.arguments().size() > 2
        && method.values().resolved(code.part(2)).text().equals("true")
        && !method.dependsOnValue(code.part(1), part -> part.calls("getQueue"))
        && !MessagingAnalysisHelpers.NAMES.matches("temporary", code.part(1).text());
  }

  /**
   * A poll loop in a type that never commits explicitly. Closing the consumer commits everything
   * that it has polled.
   */
  private static boolean isClosedByFailure(TracedMethod method, AstNode loop) {
    return loop.is(Kind.LOOP)
        && loop.any(code -> code.calls("poll", 1))
        && method.body().enclosingTryBlocks(loop).stream().anyMatch(AutoAcknowledgeDetector::closes)
        && !method.type().any(code -> code.is(Kind.CALL) && code.text().startsWith("commit"));
  }

  private static boolean closes(AstNode attempt) {
    AstNode first = attempt.part(0);
    return (first.is(Kind.LOCAL) && first.any(code -> code.type().startsWith("KafkaConsumer")))
        || (attempt.last().is(Kind.FINALLY) && attempt.last().any(code -> code.calls("close")));
  }

  private static boolean isAutomatic(AstNode code) {
    return code.is(Kind.CALL)
        && code.arguments().size() == 2
        && code.last().text().equals("true")
        && code.part(1).text().matches("ENABLE_AUTO_COMMIT_CONFIG|enable\\.auto\\.commit");
  }
}
