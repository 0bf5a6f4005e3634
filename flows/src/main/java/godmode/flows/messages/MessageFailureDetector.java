package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.code.program.AnnotationUse;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.fact.Attributes;
import godmode.core.vocabulary.MessageAckTiming;
import godmode.detectors.Detector;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.MessageListeners;
import godmode.flows.TracedMethod;
import godmode.flows.trace.SideEffect;
import godmode.flows.trace.TracedSideEffect;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows the messages that a listener cannot handle. */
@AutoService(Detector.class)
public final class MessageFailureDetector extends JavaCodeDetector {
  public MessageFailureDetector() {
    super("java-message-failures");
  }

  @Override
  protected Stream<CodeFlowMatch> find(TracedMethod method) {
    return MessageListeners.of(method).flatMap(listener -> follow(method, listener)).stream();
  }

  /** A failure in a future or stream surfaces where it is subscribed to. */
  private static boolean failsElsewhere(TracedMethod method, TracedSideEffect work) {
    return work.path().stream()
            .anyMatch(on -> MessagingAnalysisHelpers.NAMES.matches("later", on.member().result()))
        || method.any(code -> code.calls("subscribe"));
  }

  private static Optional<CodeFlowMatch> follow(TracedMethod method, AnnotationUse listener) {
    TracedSideEffect work =
        MessagingAnalysisHelpers.work(method).stream()
            .filter(event -> !event.effect().is(SideEffect.Kind.PUBLISH))
            .findFirst()
            .orElse(null);
    if (work == null || failsElsewhere(method, work)) {
      return Optional.empty();
    }
    boolean own = MessagingAnalysisHelpers.decidesItself(method);
    Optional<CatchingTryBlock> kept = CatchingTryBlock.of(work);
    if (kept.isPresent()) {
      return own || kept.get().onlyLogged().isEmpty()
          ? Optional.empty()
          : swallowed(method, listener);
    }
    String from = MessagingAnalysisHelpers.NAMES.table("containers").get(listener.name());
    if (from == null
        || !(from.isEmpty() || method.type().imports(from))
        || (own && !listener.name().equals("KafkaListener"))) {
      return Optional.empty();
    }
    CodeFlowStep start = new CodeFlowStep("a message starts " + method.name(), listener.at());
    CodeFlowMatch flow = method.flow(CodeFlowKind.MESSAGE_FAILURE).step(start).steps(work.steps());
    flow.fact(Attributes.EFFECT, work.effect().description());
    new ListenerErrorPolicies(method, listener)
        .fate()
        .ifPresent(
            fate ->
                flow.fact(Attributes.ON_FAILURE, fate, listener.at())
                    .groupedBy(List.of(method.type().folder(), listener.name(), fate), start));
    return Optional.of(flow);
  }

  /** The container acknowledges. The outermost handler is cited: an inner one may be a fallback. */
  private static Optional<CodeFlowMatch> swallowed(TracedMethod method, AnnotationUse listener) {
    return MessagingAnalysisHelpers.work(method).stream()
        .flatMap(
            work ->
                CatchingTryBlock.of(work).filter(kept -> kept.onlyLogged().isPresent()).stream())
        .min(Comparator.comparing(CatchingTryBlock::depth))
        .map(
            kept ->
                method
                    .flow(CodeFlowKind.ACKNOWLEDGEMENT)
                    .step("a message starts {}", listener.at())
                    .steps(kept.effect().steps())
                    .step("failures are only logged", kept.onlyLogged().orElseThrow())
                    .fact(Attributes.ACKNOWLEDGED, MessageAckTiming.ALWAYS));
  }
}
